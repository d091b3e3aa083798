/** What an operator sees and can do after a fault, tested through the commands on embedded clusters. */
@NullMarked
package io.flotilla.operator;

import org.jspecify.annotations.NullMarked;
