package io.flotilla.cli.tree;

import io.flotilla.cli.Terminal;
import io.flotilla.cli.acl.AclNoun;
import io.flotilla.cli.backup.BackupNoun;
import io.flotilla.cli.broker.BrokerNoun;
import io.flotilla.cli.certificate.CertNoun;
import io.flotilla.cli.client.ClientNoun;
import io.flotilla.cli.cluster.ClusterNoun;
import io.flotilla.cli.connection.ClusterClient;
import io.flotilla.cli.consume.Consume;
import io.flotilla.cli.consume.Get;
import io.flotilla.cli.doctor.Doctor;
import io.flotilla.cli.group.GroupNoun;
import io.flotilla.cli.login.Login;
import io.flotilla.cli.login.Logout;
import io.flotilla.cli.login.WhoAmI;
import io.flotilla.cli.operation.OperationNoun;
import io.flotilla.cli.partition.PartitionNoun;
import io.flotilla.cli.produce.Produce;
import io.flotilla.cli.quota.QuotaNoun;
import io.flotilla.cli.topic.TopicNoun;
import io.flotilla.cli.transaction.TransactionNoun;
import io.flotilla.cli.user.UserNoun;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Supplier;
import picocli.CommandLine;

/** Adds the client commands to a root command. */
public final class ClientCommands {

    private ClientCommands() {}

    /** Adds the commands in the order in which help lists them. */
    public static void addTo(CommandLine root, Terminal terminal) {
        addTo(root, terminal, ClusterClient::overNetwork);
    }

    /** Adds the commands, which open their connections through the given connector. */
    public static void addTo(CommandLine root, Terminal terminal, ClusterClient.Connector connector) {
        factories(terminal, connector).values().forEach(factory -> root.addSubcommand(factory.get()));
    }

    /** Adds only the command with this name, and returns whether there is one. */
    public static boolean addOneTo(CommandLine root, Terminal terminal, String name) {
        Supplier<Object> factory =
                factories(terminal, ClusterClient::overNetwork).get(name);
        if (factory != null) {
            root.addSubcommand(factory.get());
        }
        return factory != null;
    }

    private static Map<String, Supplier<Object>> factories(Terminal terminal, ClusterClient.Connector connector) {
        Map<String, Supplier<Object>> factories = new LinkedHashMap<>();
        factories.put("topic", () -> TopicNoun.create(terminal, connector));
        factories.put("produce", () -> new Produce(terminal, connector));
        factories.put("consume", () -> new Consume(terminal, connector));
        factories.put("get", () -> new Get(terminal, connector));
        factories.put("group", () -> GroupNoun.create(terminal, connector));
        factories.put("transaction", () -> TransactionNoun.create(terminal, connector));
        factories.put("partition", () -> PartitionNoun.create(terminal, connector));
        factories.put("cluster", () -> ClusterNoun.create(terminal, connector));
        factories.put("backup", () -> BackupNoun.create(terminal, connector));
        factories.put("doctor", () -> new Doctor(terminal, connector));
        factories.put("broker", () -> BrokerNoun.create(terminal, connector));
        factories.put("operation", () -> OperationNoun.create(terminal, connector));
        factories.put("login", () -> new Login(terminal, connector));
        factories.put("logout", () -> new Logout(terminal));
        factories.put("whoami", () -> new WhoAmI(terminal, connector));
        factories.put("cert", () -> CertNoun.create(terminal));
        factories.put("user", () -> UserNoun.create(terminal, connector));
        factories.put("acl", () -> AclNoun.create(terminal, connector));
        factories.put("quota", () -> QuotaNoun.create(terminal, connector));
        factories.put("client", () -> ClientNoun.create(terminal, connector));
        return factories;
    }
}
