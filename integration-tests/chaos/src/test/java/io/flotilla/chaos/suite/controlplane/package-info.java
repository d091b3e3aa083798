@NullMarked
package io.flotilla.chaos.suite.controlplane;

import org.jspecify.annotations.NullMarked;
