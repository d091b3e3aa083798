/** Tests that secure a real broker as an operator would, and then use it with the SDK and the command line. */
@NullMarked
package io.flotilla.secured;

import org.jspecify.annotations.NullMarked;
