@NullMarked
package io.flotilla.broker.voter;

import org.jspecify.annotations.NullMarked;
