@NullMarked
package io.flotilla.chaos.inject;

import org.jspecify.annotations.NullMarked;
