/** Tests of the judgement of groups. */
@NullMarked
package io.flotilla.chaos.suite.groups;

import org.jspecify.annotations.NullMarked;
