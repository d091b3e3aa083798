package io.flotilla.simulation.disk;

import java.util.List;
import java.util.TreeMap;

/** The contents of a disk after a power cut. The hard links to a file become separate files. */
public final class CrashImage {
    private static final long SPREAD = 0x9E3779B97F4A7C15L;

    private final List<Change> pending;
    private final SurvivingChanges survivingChanges;
    private final SimulatedDisk disk;
    private int nodes;
    private long signature = 17;

    private CrashImage(SimulatedDisk before, SurvivingChanges survivingChanges) {
        this.pending = before.pending();
        this.survivingChanges = survivingChanges;
        Node.Directory root = imageOf(before.root());
        this.disk = new SimulatedDisk(root, nodes, before.syncRule());
    }

    static CrashImage of(SimulatedDisk before, SurvivingChanges survivingChanges) {
        return new CrashImage(before, survivingChanges);
    }

    /** Returns an independent disk on which everything is durable. */
    public SimulatedDisk disk() {
        return disk;
    }

    /** Returns a hash that is equal for images of the same disk with the same contents. */
    long signature() {
        return signature;
    }

    private Node.Directory imageOf(Node.Directory directory) {
        note(directory.id(), directory.syncs());
        TreeMap<String, Node> entries = new TreeMap<>(directory.durable());
        for (int i = 0; i < pending.size(); i++) {
            if (pending.get(i) instanceof Change.OfDirectory change
                    && change.node() == directory
                    && survivingChanges.has(i)) {
                change.applyTo(entries);
            }
            if (pending.get(i) instanceof Change.Move move && move.source() == directory && survivingChanges.has(i)) {
                entries.remove(move.from());
            }
        }
        int id = nodes++;
        entries.replaceAll((name, node) -> {
            note(name.hashCode(), node.id());
            return node instanceof Node.Directory inner ? imageOf(inner) : imageOf((Node.File) node);
        });
        return new Node.Directory(id, entries);
    }

    private Node.File imageOf(Node.File file) {
        note(file.id(), file.syncs());
        FileContent content = file.durable().copy();
        for (int i = 0; i < pending.size(); i++) {
            if (pending.get(i) instanceof Change.OfFile change && change.node() == file && survivingChanges.has(i)) {
                Tear tear = survivingChanges.tearOf(i);
                if (tear != null && change instanceof Change.Write write) {
                    write.applyTo(content, tear);
                    note(change.number(), tear.hashCode());
                } else {
                    change.applyTo(content);
                    note(change.number(), 0);
                }
            }
        }
        return new Node.File(nodes++, content);
    }

    private void note(int first, int second) {
        signature = (signature ^ (((long) first << 32) | (second & 0xFFFFFFFFL))) * SPREAD;
        signature ^= signature >>> 29;
    }

    /** Describes which unsynced changes survived. */
    public String describe() {
        return survivingChanges.describe(pending);
    }
}
