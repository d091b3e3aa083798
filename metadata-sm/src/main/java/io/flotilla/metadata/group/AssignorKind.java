package io.flotilla.metadata.group;

import java.util.Arrays;
import java.util.Optional;

/** The available server-side assignors. */
public enum AssignorKind {
    UNIFORM,
    RANGE;

    Assignor assignor() {
        return switch (this) {
            case UNIFORM -> new UniformAssignor();
            case RANGE -> new RangeAssignor();
        };
    }

    /** Finds an assignor by the name that users give. */
    public static Optional<AssignorKind> named(String name) {
        return Arrays.stream(values())
                .filter(kind -> kind.assignor().name().equals(name))
                .findFirst();
    }
}
