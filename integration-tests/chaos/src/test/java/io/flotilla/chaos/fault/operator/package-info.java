/** Tests of the checks after an operator's action. */
@NullMarked
package io.flotilla.chaos.fault.operator;

import org.jspecify.annotations.NullMarked;
