package io.flotilla.chaos.backend.netns;

import static java.util.Objects.requireNonNull;

import io.flotilla.chaos.backend.disk.Disks;
import io.flotilla.chaos.backend.local.Environment;
import io.flotilla.chaos.fault.FaultContext;
import io.flotilla.chaos.fault.FaultException;
import io.flotilla.chaos.fault.FaultRegistry;
import io.flotilla.chaos.fault.journal.Journal;
import io.flotilla.chaos.net.NetworkFaults;
import io.flotilla.cluster.BrokerNetworks;
import io.flotilla.cluster.Placement;
import io.flotilla.cluster.ProcessCluster;
import io.flotilla.cluster.UndoLog;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Network namespaces and mounted disks, each of which is recorded in the journal before it is created. */
final class NetnsEnvironment implements Environment, UndoLog {
    private static final Pattern PORT = Pattern.compile("(GRPC|INTERNAL|KAFKA)://[^,]*:(\\d+)");

    private final Path directory;
    private final Journal journal;
    private final Disks disks;
    private final List<Long> entries = new ArrayList<>();
    private final BrokerNetworks networks;
    private @Nullable NetnsLinks links;

    private NetnsEnvironment(NetnsSettings settings, Journal journal) throws IOException {
        this.directory = settings.processes().directory();
        this.journal = journal;
        this.disks = new Disks(settings.fileSystem());
        this.networks = BrokerNetworks.create(settings.processes().brokers(), this);
    }

    static NetnsEnvironment make(NetnsSettings settings, Journal journal) throws IOException {
        return new NetnsEnvironment(settings, journal);
    }

    @Override
    public void record(String kind, String what, List<String> undo) {
        entries.add(journal.add(kind, List.of(what), undo));
    }

    @Override
    public String name() {
        return "netns";
    }

    @Override
    public Placement placement() {
        return networks;
    }

    @Override
    public void prepared(ProcessCluster cluster) throws IOException {
        SortedMap<Integer, Integer> grpcPorts = new TreeMap<>();
        SortedMap<Integer, List<Integer>> ports = new TreeMap<>();
        for (int node : cluster.brokerIds()) {
            disks.make(node, directory, cluster.dataDirectory(node), this);
            Matcher port = PORT.matcher(Files.readString(cluster.configFile(node)));
            while (port.find()) {
                int number = Integer.parseInt(port.group(2));
                ports.computeIfAbsent(node, any -> new ArrayList<>()).add(number);
                if (port.group(1).equals("GRPC")) {
                    grpcPorts.putIfAbsent(node, number);
                }
            }
        }
        links = NetnsLinks.make(networks, grpcPorts, ports);
    }

    @Override
    public void register(FaultRegistry registry, FaultContext faultContext) {
        NetworkFaults.register(registry, requireNonNull(links), faultContext.roles()::resolve, true);
        disks.register(registry, faultContext);
    }

    @Override
    public void close() {
        if (links != null) {
            links.close();
        }
        FaultException left = null;
        try {
            disks.close();
        } catch (FaultException busy) {
            left = busy;
        }
        networks.close();
        if (left != null) {
            throw left;
        }
        entries.forEach(journal::done);
        entries.clear();
    }
}
