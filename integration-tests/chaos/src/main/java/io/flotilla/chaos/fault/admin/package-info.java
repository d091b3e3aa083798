/** Faults made of administrative operations, done far too often: replica moves and leadership transfers. */
@NullMarked
package io.flotilla.chaos.fault.admin;

import org.jspecify.annotations.NullMarked;
