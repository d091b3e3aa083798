@NullMarked
package io.flotilla.broker.peer;

import org.jspecify.annotations.NullMarked;
