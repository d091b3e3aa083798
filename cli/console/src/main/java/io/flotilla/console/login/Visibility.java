package io.flotilla.console.login;

import java.util.function.Predicate;

/** Which parts of the console's samples a viewer may see. A method may call the cluster. */
public interface Visibility {
    /** For a viewer who has the login that takes the samples. */
    Visibility ALL = new Visibility() {
        @Override
        public boolean cluster() {
            return true;
        }

        @Override
        public Predicate<String> topics() {
            return topic -> true;
        }

        @Override
        public Predicate<String> groups() {
            return group -> true;
        }

        @Override
        public boolean transaction(String id) {
            return true;
        }
    };

    /** Returns whether it may see the brokers' numbers and problems. */
    boolean cluster();

    Predicate<String> topics();

    Predicate<String> groups();

    boolean transaction(String id);
}
