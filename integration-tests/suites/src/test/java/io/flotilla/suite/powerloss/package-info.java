@NullMarked
package io.flotilla.suite.powerloss;

import org.jspecify.annotations.NullMarked;
