package io.flotilla.chaos.command;

import io.flotilla.chaos.fault.FaultId;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;
import picocli.CommandLine.TypeConversionException;

/** The options that choose the backend and the faults. */
final class BackendOptions {
    /** The kinds of backends. */
    enum Kind {
        LOCAL,
        NETNS,
        REMOTE
    }

    @Spec(Spec.Target.MIXEE)
    @SuppressWarnings("NullAway.Init") // set by picocli
    private CommandSpec spec;

    @Option(
            names = "--backend",
            paramLabel = "KIND",
            defaultValue = "local",
            description = "Where the cluster runs. local: processes on loopback; netns (needs root): a network"
                    + " namespace and a file system per broker; remote: your own cluster (default:"
                    + " ${DEFAULT-VALUE}).")
    private Kind kind = Kind.LOCAL;

    @Option(
            names = "--cluster",
            paramLabel = "FILE",
            description =
                    "The properties file that describes a remote cluster and the commands that inject its" + " faults.")
    private @Nullable Path cluster;

    @Option(
            names = "--brokers",
            paramLabel = "COUNT",
            defaultValue = "3",
            description = "The number of brokers to start, 1 to 9 (default: ${DEFAULT-VALUE}).")
    private int brokers;

    @Option(
            names = "--heap",
            paramLabel = "SIZE",
            defaultValue = "384MiB",
            converter = HeapSize.class,
            description = "The heap of each broker that is started (default: ${DEFAULT-VALUE}).")
    private int heapMib;

    @Option(
            names = "--faults",
            paramLabel = "KINDS",
            split = ",",
            converter = FaultKind.Converter.class,
            description = "The kinds of faults to choose from, N1 to N36 (default: all that the backend supports,"
                    + " but without --hold only those up to N28).")
    private List<FaultKind> named = new ArrayList<>();

    Kind kind() {
        return kind;
    }

    /** @throws ParameterException if it is missing */
    Path cluster() {
        if (cluster == null) {
            throw new ParameterException(
                    spec.commandLine(), "--backend remote needs --cluster FILE, which says what the cluster is");
        }
        return cluster;
    }

    /** Returns the faults that the user named. A remote cluster gets these besides those that destroy no data. */
    Set<FaultId> allowed() {
        return formsOf(named);
    }

    int brokers() {
        return brokers;
    }

    int heapMib() {
        return heapMib;
    }

    /** The kinds asked for, or all that are not opt-in. */
    Set<FaultId> faults() {
        return named.isEmpty() ? FaultId.defaults() : formsOf(named);
    }

    /** Returns the kinds that the user named but the backend supports in no form. */
    Set<FaultId> unsupported(Set<FaultId> possible) {
        return formsOf(named.stream()
                .filter(kind -> Collections.disjoint(kind.forms(), possible))
                .toList());
    }

    private static Set<FaultId> formsOf(List<FaultKind> kinds) {
        return kinds.stream()
                .flatMap(kind -> kind.forms().stream())
                .collect(Collectors.toCollection(() -> EnumSet.noneOf(FaultId.class)));
    }

    /** The faults that share one code, such as N9. */
    record FaultKind(Set<FaultId> forms) {
        static final class Converter implements ITypeConverter<FaultKind> {
            @Override
            public FaultKind convert(String text) {
                Set<FaultId> forms = Arrays.stream(FaultId.values())
                        .filter(id -> id.code().equalsIgnoreCase(text.strip()))
                        .collect(Collectors.toUnmodifiableSet());
                if (forms.isEmpty()) {
                    throw new TypeConversionException("'" + text + "' is not a kind of fault; they are N1 to N36");
                }
                return new FaultKind(forms);
            }
        }
    }
}
