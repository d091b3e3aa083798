@NullMarked
package io.flotilla.chaos.suite;

import org.jspecify.annotations.NullMarked;
