@NullMarked
package io.flotilla.chaos.port.kafka;

import org.jspecify.annotations.NullMarked;
