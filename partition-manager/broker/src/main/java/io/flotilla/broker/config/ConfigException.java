package io.flotilla.broker.config;

import java.util.List;
import java.util.stream.Collectors;

/** Thrown when the operator must fix something before the broker can start. It lists all known problems with their remedies. */
public sealed class ConfigException extends RuntimeException permits InsecureListenerException {
    private static final long serialVersionUID = 1L;

    private final transient List<ConfigProblem> problems;

    /** @param problems one or more */
    public ConfigException(List<ConfigProblem> problems) {
        super(problems.stream().map(ConfigProblem::toString).collect(Collectors.joining("\n")));
        this.problems = List.copyOf(problems);
    }

    public ConfigException(String why, String remedy) {
        this(List.of(new ConfigProblem(why, remedy)));
    }

    ConfigException(ConfigProblem configProblem, Throwable cause) {
        this(List.of(configProblem));
        initCause(cause);
    }

    /** Returns one or more problems, in the order of presentation. */
    public List<ConfigProblem> problems() {
        return problems;
    }
}
