@NullMarked
package io.flotilla.suite.differential;

import org.jspecify.annotations.NullMarked;
