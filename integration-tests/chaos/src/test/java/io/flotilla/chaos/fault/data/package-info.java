@NullMarked
package io.flotilla.chaos.fault.data;

import org.jspecify.annotations.NullMarked;
