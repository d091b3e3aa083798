package io.flotilla.console;

import io.flotilla.console.decode.AvroDecoder;
import io.flotilla.console.decode.Decoders;
import io.flotilla.console.decode.ProtobufDecoder;
import io.flotilla.console.decode.SchemaDecoder;
import io.flotilla.console.decode.SchemaRegistry;
import java.net.URI;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options that give the console the schemas of values. */
final class SchemaOptions {
    @Option(
            names = "--protobuf",
            paramLabel = "TOPIC=DESCRIPTORS:TYPE",
            description =
                    "Decode the topic's values as this Protobuf message, with a file from `protoc --include_imports"
                            + " --descriptor_set_out`; may be repeated.")
    private Map<String, String> protobuf = new LinkedHashMap<>();

    @Option(
            names = "--avro",
            paramLabel = "TOPIC=SCHEMA",
            description = "Decode the topic's values with this Avro schema file; may be repeated.")
    private Map<String, Path> avro = new LinkedHashMap<>();

    @Option(
            names = "--schema-registry",
            paramLabel = "URL",
            description = "Decode Avro keys and values that begin with a schema id, with the schemas of this registry.")
    private @Nullable URI registry;

    /** @throws IllegalArgumentException naming the option or file that cannot be used */
    Decoders load() {
        Map<String, SchemaDecoder> byTopic = new HashMap<>();
        protobuf.forEach((topic, given) -> {
            int colon = given.lastIndexOf(':');
            if (colon < 1 || avro.containsKey(topic)) {
                throw new IllegalArgumentException("--protobuf " + topic + "=" + given
                        + ": give one schema for the topic, as in orders=shop.desc:shop.Order");
            }
            byTopic.put(topic, ProtobufDecoder.load(Path.of(given.substring(0, colon)), given.substring(colon + 1)));
        });
        avro.forEach((topic, file) -> byTopic.put(topic, AvroDecoder.load(file)));
        return new Decoders(byTopic, Optional.ofNullable(registry).map(SchemaRegistry::new));
    }
}
