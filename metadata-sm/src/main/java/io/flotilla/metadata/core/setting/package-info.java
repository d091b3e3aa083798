/** The rules for values of topic settings that depend on the feature level or on other settings. */
@CheckReturnValue
@NullMarked
package io.flotilla.metadata.core.setting;

import com.google.errorprone.annotations.CheckReturnValue;
import org.jspecify.annotations.NullMarked;
