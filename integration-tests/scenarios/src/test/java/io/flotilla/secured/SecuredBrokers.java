package io.flotilla.secured;

import io.flotilla.broker.embedded.EmbeddedCluster;
import io.flotilla.broker.embedded.EmbeddedSettings;
import io.flotilla.client.ClientSettings;
import io.flotilla.client.FlotillaClient;
import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Properties;

/** Single brokers with the certificate that {@code cert create} has written to {@code tls} in a directory. */
public final class SecuredBrokers {
    private SecuredBrokers() {}

    /** Starts a broker with the administrator root, whose profile is {@code <name>.profile}. */
    public static EmbeddedCluster start(Path directory, String name, Map<String, String> more) throws IOException {
        String tls = Files.readString(directory.resolve("tls/broker-1/tls.properties"));
        Properties written = new Properties();
        written.load(new StringReader(tls));
        Map<String, String> settings = new HashMap<>(more);
        written.forEach((key, value) -> settings.put(key.toString(), value.toString()));
        EmbeddedCluster cluster = EmbeddedCluster.start(new EmbeddedSettings(1, directory.resolve(name), 0, settings));
        Path broker = Files.writeString(
                directory.resolve(name + ".properties"), "node.id=1\ncluster.seeds=1@" + cluster.bootstrap() + tls);
        Shell.output(
                "user create root --admin --broker %s --save-profile %s", broker, directory.resolve(name + ".profile"));
        return cluster;
    }

    public static FlotillaClient rootOf(Path directory, String name) {
        return FlotillaClient.connect(
                ClientSettings.profile(directory.resolve(name + ".profile").toString()));
    }
}
