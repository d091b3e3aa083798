@NullMarked
package io.flotilla.chaos.quickstart;

import org.jspecify.annotations.NullMarked;
