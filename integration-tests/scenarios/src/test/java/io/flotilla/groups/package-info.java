/** Tests of the SDK's consumer groups on embedded brokers. */
@NullMarked
package io.flotilla.groups;

import org.jspecify.annotations.NullMarked;
