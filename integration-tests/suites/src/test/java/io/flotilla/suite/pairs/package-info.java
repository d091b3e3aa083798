@NullMarked
package io.flotilla.suite.pairs;

import org.jspecify.annotations.NullMarked;
