package io.flotilla.runner;

import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;

/** What {@code integration-tests/run --list} shows for a {@link Suite}, besides its name and description. */
@Retention(RetentionPolicy.RUNTIME)
public @interface Listing {
    /** The approximate time on two cores, with the default options. */
    String duration();

    /** The processors, memory and privileges. The description names any other requirement. */
    String needs();

    /** Whether the suite only measures. A benchmark needs an idle machine, so CI does not run it. */
    boolean benchmark() default false;
}
