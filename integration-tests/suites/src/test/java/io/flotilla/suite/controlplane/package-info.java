@NullMarked
package io.flotilla.suite.controlplane;

import org.jspecify.annotations.NullMarked;
