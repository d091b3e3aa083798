package io.flotilla.broker.config;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * One entry of {@code listeners} in a Kafka configuration file.
 *
 * @param protocol PLAINTEXT, SSL, SASL_PLAINTEXT or SASL_SSL
 * @param host     empty for every address of the machine
 * @param port     digits
 */
record KafkaListenerEntry(String name, String protocol, String host, String port) {
    private static final Set<String> PROTOCOLS = Set.of("PLAINTEXT", "SSL", "SASL_PLAINTEXT", "SASL_SSL");
    private static final Pattern FORM = Pattern.compile("([\\w-]+)://(\\[[^\\]]*]|[^:\\[\\]]*):(\\d+)");

    /**
     * Returns the listeners other than the controller's, with the inter-broker listener first.
     *
     * @param text  the value of {@code listeners} or {@code advertised.listeners}
     * @param kafka Kafka's other settings by name
     * @return empty if these are not Kafka's listeners
     */
    static Optional<List<KafkaListenerEntry>> parse(String text, Map<String, Setting> kafka) {
        Map<String, String> protocols = new HashMap<>();
        PROTOCOLS.forEach(protocol -> protocols.put(protocol, protocol));
        Set<String> controllers = new HashSet<>(listValue(kafka, "controller.listener.names"));
        controllers.add("CONTROLLER");
        controllers.forEach(name -> protocols.put(name, "PLAINTEXT"));
        for (String entry : listValue(kafka, "listener.security.protocol.map")) {
            int colon = entry.indexOf(':');
            protocols.put(entry.substring(0, Math.max(0, colon)), entry.substring(colon + 1));
        }
        List<KafkaListenerEntry> listeners = new ArrayList<>();
        for (String part : text.split(",", -1)) {
            Matcher listener = FORM.matcher(part.strip());
            String protocol = listener.matches() ? protocols.get(listener.group(1)) : null;
            if (protocol == null) {
                return Optional.empty();
            }
            if (!controllers.contains(listener.group(1))) {
                listeners.add(
                        new KafkaListenerEntry(listener.group(1), protocol, listener.group(2), listener.group(3)));
            }
        }
        List<String> first = listValue(kafka, "inter.broker.listener.name");
        listeners.sort((left, right) -> Boolean.compare(first.contains(right.name()), first.contains(left.name())));
        return Optional.of(listeners);
    }

    /** Returns the items of a list setting; none if it is not set. */
    static List<String> listValue(Map<String, Setting> kafka, String name) {
        Setting setting = kafka.get(name);
        return setting == null
                ? List.of()
                : Arrays.stream(setting.value().split(","))
                        .map(String::strip)
                        .filter(word -> !word.isEmpty())
                        .toList();
    }
}
