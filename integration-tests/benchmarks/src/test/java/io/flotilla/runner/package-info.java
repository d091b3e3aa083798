@NullMarked
package io.flotilla.runner;

import org.jspecify.annotations.NullMarked;
