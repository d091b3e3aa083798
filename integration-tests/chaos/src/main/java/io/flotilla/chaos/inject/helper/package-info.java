/**
 * The helpers that the Byteman rules call inside a broker. Byteman subclasses each, so they are public and have public
 * constructors. Nothing else uses them.
 */
@NullMarked
package io.flotilla.chaos.inject.helper;

import org.jspecify.annotations.NullMarked;
