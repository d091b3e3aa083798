@NullMarked
package io.flotilla.suite.sim;

import org.jspecify.annotations.NullMarked;
