@NullMarked
package io.flotilla.suite.sdk;

import org.jspecify.annotations.NullMarked;
