@NullMarked
package io.flotilla.suite.groups;

import org.jspecify.annotations.NullMarked;
