@NullMarked
package io.flotilla.suite.scenario;

import org.jspecify.annotations.NullMarked;
