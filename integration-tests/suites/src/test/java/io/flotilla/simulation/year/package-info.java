@NullMarked
package io.flotilla.simulation.year;

import org.jspecify.annotations.NullMarked;
