package io.flotilla.cli.acl;

import static io.flotilla.client.AccessOperation.ALTER;
import static io.flotilla.client.AccessOperation.ALTER_CONFIGS;
import static io.flotilla.client.AccessOperation.CLUSTER_ACTION;
import static io.flotilla.client.AccessOperation.CREATE;
import static io.flotilla.client.AccessOperation.DELETE;
import static io.flotilla.client.AccessOperation.DESCRIBE;
import static io.flotilla.client.AccessOperation.DESCRIBE_CONFIGS;
import static io.flotilla.client.AccessOperation.IDEMPOTENT_WRITE;
import static io.flotilla.client.AccessOperation.READ;
import static io.flotilla.client.AccessOperation.WRITE;

import io.flotilla.cli.output.Escaping;
import io.flotilla.client.AccessOperation;
import io.flotilla.client.AccessResource;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** Parses an ACL operation: {@code describe-configs}, {@code DESCRIBE_CONFIGS} or Kafka's {@code DescribeConfigs}. */
final class AclOperationConverter implements ITypeConverter<AccessOperation> {
    private static final List<AccessOperation> KNOWN = Arrays.stream(AccessOperation.values())
            .filter(operation -> operation != AccessOperation.UNKNOWN)
            .toList();

    @Override
    public AccessOperation convert(String text) {
        String letters = text.strip().replaceAll("[-_]", "");
        return KNOWN.stream()
                .filter(operation -> operation.name().replace("_", "").equalsIgnoreCase(letters))
                .findFirst()
                .orElseThrow(() -> new TypeConversionException(
                        "'" + Escaping.printable(text) + "' is not an operation; choose from " + join(KNOWN)));
    }

    /**
     * Returns the operations that apply to a resource type, which is what {@code all} expands to. The table is Kafka's.
     */
    static List<AccessOperation> applicableTo(AccessResource.Type type) {
        return switch (type) {
            case TOPIC -> List.of(READ, WRITE, CREATE, DELETE, ALTER, DESCRIBE, DESCRIBE_CONFIGS, ALTER_CONFIGS);
            case GROUP -> List.of(READ, DELETE, DESCRIBE, DESCRIBE_CONFIGS, ALTER_CONFIGS);
            case CLUSTER ->
                List.of(CREATE, ALTER, DESCRIBE, CLUSTER_ACTION, DESCRIBE_CONFIGS, ALTER_CONFIGS, IDEMPOTENT_WRITE);
            case TRANSACTIONAL_ID -> List.of(WRITE, DESCRIBE);
            case UNKNOWN -> List.of();
        };
    }

    static String join(List<AccessOperation> operations) {
        return operations.stream().map(AclViews::word).collect(Collectors.joining(", "));
    }
}
