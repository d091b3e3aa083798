@NullMarked
package io.flotilla.suite.failover;

import org.jspecify.annotations.NullMarked;
