package io.flotilla.broker.config;

import java.util.List;
import java.util.stream.Collectors;

/** What the operator must correct before the broker can start: all that is known to be wrong, and the remedy for each. */
public sealed class ConfigException extends RuntimeException permits OpenToAll {
    private static final long serialVersionUID = 1L;

    private final transient List<Complaint> complaints;

    /** @param complaints one or more */
    public ConfigException(List<Complaint> complaints) {
        super(complaints.stream().map(Complaint::toString).collect(Collectors.joining("\n")));
        this.complaints = List.copyOf(complaints);
    }

    public ConfigException(String why, String remedy) {
        this(List.of(new Complaint(why, remedy)));
    }

    ConfigException(Complaint complaint, Throwable cause) {
        this(List.of(complaint));
        initCause(cause);
    }

    /** One or more, in the order in which they are to be read. */
    public List<Complaint> complaints() {
        return complaints;
    }
}
