/** The suite {@code disk-full} fills small disks under load, first one and then all. */
@NullMarked
package io.flotilla.suite.diskfull;

import org.jspecify.annotations.NullMarked;
