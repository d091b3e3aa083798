@NullMarked
package io.flotilla.suite.benchmark;

import org.jspecify.annotations.NullMarked;
