package io.flotilla.cli.quota;

import io.flotilla.cli.Terminal;
import io.flotilla.cli.command.ClusterCommand;
import io.flotilla.cli.connection.ClusterClient;
import io.flotilla.cli.failure.ExitCode;
import io.flotilla.client.Quota;
import io.flotilla.client.QuotaSubject;
import io.flotilla.protocol.text.SizeText;
import io.flotilla.protocol.text.UnclearText;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.TypeConversionException;

@Command(
        name = "set",
        description = "Set the limits of a quota. Each broker enforces them separately. Limits that are not given"
                + " are unchanged.",
        footerHeading = "%nExamples:%n",
        footer = {
            "  flotilla quota set --for-user billing --produce-rate 10MiB --connections 100",
            "  flotilla quota set --for-default-user --consume-rate 50MB"
        })
final class QuotaSet extends ClusterCommand {
    private static final Map<String, String> LIMITS = Map.of(
            "produce-rate",
            Quota.PRODUCER_BYTE_RATE,
            "consume-rate",
            Quota.CONSUMER_BYTE_RATE,
            "connections",
            Quota.CONNECTIONS_MAX);

    @Mixin
    private QuotaSubjectOptions subjectOptions;

    @Option(
            names = "--produce-rate",
            paramLabel = "SIZE",
            converter = RateConverter.class,
            description = "Maximum bytes produced per second.")
    private @Nullable Long produceRate;

    @Option(
            names = "--consume-rate",
            paramLabel = "SIZE",
            converter = RateConverter.class,
            description = "Maximum bytes consumed per second.")
    private @Nullable Long consumeRate;

    @Option(
            names = "--connections",
            paramLabel = "COUNT",
            description = "Maximum number of open connections; for users only.")
    private @Nullable Long connections;

    @Option(
            names = "--unset",
            paramLabel = "LIMIT",
            split = ",",
            description = "Remove these limits in the same change: produce-rate, consume-rate or connections.")
    private List<String> unset = new ArrayList<>();

    QuotaSet(Terminal terminal, ClusterClient.Connector connector) {
        super(terminal, connector);
    }

    @Override
    public String task() {
        return "set the quota of " + QuotaViews.nameOf(subjectOptions.subject());
    }

    @Override
    protected void checkArguments() {
        QuotaSubject subject = subjectOptions.subject();
        if (removed().isEmpty() && limits().isEmpty()) {
            throw usageError("no limit is named; add --produce-rate, --consume-rate or --connections");
        }
        if (connections != null && subject.clientId().isPresent()) {
            throw usageError("--connections counts by user; set it without a client id");
        }
    }

    private Map<String, Long> limits() {
        Map<String, Long> limits = new LinkedHashMap<>();
        add(limits, Quota.PRODUCER_BYTE_RATE, "--produce-rate", produceRate);
        add(limits, Quota.CONSUMER_BYTE_RATE, "--consume-rate", consumeRate);
        add(limits, Quota.CONNECTIONS_MAX, "--connections", connections);
        return limits;
    }

    private List<String> removed() {
        List<String> removed = new ArrayList<>();
        for (String option : unset) {
            String limit = LIMITS.get(option);
            if (limit == null || limits().containsKey(limit)) {
                throw usageError("--unset " + option
                        + ": name produce-rate, consume-rate or connections, and do not also set it");
            }
            removed.add(limit);
        }
        return removed;
    }

    private void add(Map<String, Long> limits, String name, String option, @Nullable Long value) {
        if (value == null) {
            return;
        }
        if (value < 1) {
            throw usageError(
                    option + " " + value + " is below 1; `flotilla quota delete " + option + "` removes the limit");
        }
        limits.put(name, value);
    }

    @Override
    protected ExitCode run(ClusterClient cluster) {
        printer().show(QuotaViews.QUOTA, cluster.access().alterQuota(subjectOptions.subject(), limits(), removed()));
        return ExitCode.OK;
    }

    /** Parses a size with an optional {@code /s} suffix. */
    static final class RateConverter implements ITypeConverter<Long> {
        @Override
        public Long convert(String text) {
            try {
                return SizeText.parse(text.replaceFirst("(?i)/s\\s*$", ""));
            } catch (UnclearText unclear) {
                throw new TypeConversionException(unclear.getMessage());
            }
        }
    }
}
