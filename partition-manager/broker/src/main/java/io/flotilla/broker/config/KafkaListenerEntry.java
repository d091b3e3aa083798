package io.flotilla.broker.config;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * One entry of {@code listeners} in a Kafka configuration file.
 *
 * @param name     in upper case, since Kafka ignores the case
 * @param protocol PLAINTEXT, SSL, SASL_PLAINTEXT or SASL_SSL, if it is valid
 * @param host     empty for every address of the machine
 */
record KafkaListenerEntry(String name, String protocol, String host, int port) {
    static final String PLAINTEXT = "PLAINTEXT";

    private static final Set<String> PROTOCOLS = Set.of(PLAINTEXT, "SSL", "SASL_PLAINTEXT", "SASL_SSL");
    private static final Pattern FORM = Pattern.compile("([\\w-]+)://(\\[[^\\]]*]|[^:\\[\\]]*):(\\d{1,9})");

    /**
     * Returns the listeners other than the controller's, with the inter-broker listener first.
     *
     * @param text      the value of {@code listeners} or {@code advertised.listeners}
     * @param protocols the result of {@link #protocols}
     * @param kafka     Kafka's other settings by name
     * @return empty if these are not Kafka's listeners
     */
    static Optional<List<KafkaListenerEntry>> parse(
            String text, Map<String, String> protocols, Map<String, Setting> kafka) {
        Set<String> controllers = new HashSet<>(names(kafka.get("controller.listener.names")));
        controllers.add("CONTROLLER");
        List<KafkaListenerEntry> listeners = new ArrayList<>();
        for (String part : text.split(",", -1)) {
            Matcher listener = FORM.matcher(part.strip());
            if (!listener.matches()) {
                return Optional.empty();
            }
            String name = listener.group(1).toUpperCase(Locale.ROOT);
            if (controllers.contains(name)) {
                continue;
            }
            String protocol = protocols.get(name);
            if (protocol == null) {
                return Optional.empty();
            }
            listeners.add(
                    new KafkaListenerEntry(name, protocol, listener.group(2), Integer.parseInt(listener.group(3))));
        }
        List<String> first = names(kafka.get("inter.broker.listener.name"));
        listeners.sort((left, right) -> Boolean.compare(first.contains(right.name()), first.contains(left.name())));
        return Optional.of(listeners);
    }

    /**
     * Returns the security protocols by listener name. A listener that is named after a protocol needs no entry.
     *
     * @param map the setting {@code listener.security.protocol.map}
     */
    static Map<String, String> protocols(@Nullable Setting map) {
        Map<String, String> protocols = new HashMap<>();
        PROTOCOLS.forEach(protocol -> protocols.put(protocol, protocol));
        for (String entry : names(map)) {
            int colon = entry.indexOf(':');
            protocols.put(
                    entry.substring(0, Math.max(0, colon)).strip(),
                    entry.substring(colon + 1).strip());
        }
        return protocols;
    }

    /** Returns listeners that bind every address at the advertised ports, as Kafka's container images derive them. */
    static String boundFor(String advertised) {
        return FORM.matcher(advertised).replaceAll("$1://0.0.0.0:$3");
    }

    private static List<String> names(@Nullable Setting setting) {
        return listValue(setting).stream()
                .map(name -> name.toUpperCase(Locale.ROOT))
                .toList();
    }

    /** Returns the items of a list setting; none if it is not set. */
    static List<String> listValue(@Nullable Setting setting) {
        return setting == null
                ? List.of()
                : Arrays.stream(setting.value().split(","))
                        .map(String::strip)
                        .filter(word -> !word.isEmpty())
                        .toList();
    }
}
