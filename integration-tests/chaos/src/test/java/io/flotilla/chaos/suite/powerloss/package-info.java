@NullMarked
package io.flotilla.chaos.suite.powerloss;

import org.jspecify.annotations.NullMarked;
