package io.flotilla.broker.identity;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;

import io.flotilla.broker.config.ConfigException;
import io.flotilla.broker.config.file.FileErrors;
import io.flotilla.raftlog.io.DurableFiles;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The broker's data directory, locked until it is closed, so that no other process or broker in this JVM can open it. Everything
 * that {@link #identity()} returns is durable.
 *
 * <p>Threading: every method may be called by any thread.
 */
public final class DataDirectory implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(DataDirectory.class);

    static final String LOCK_FILE = "lock";
    static final String META_FILE = "meta.properties";
    /** A second copy. Without it, one bad block would cost the broker all its data. */
    static final String META_COPY = "meta.properties.copy";

    /** A line in Kafka's file of the same name; ours has {@code format.version}. */
    private static final String KAFKA_VERSION = "\nversion=";

    private static final Pattern VOLUME_DIRECTORY = Pattern.compile("lost\\+found|System Volume Information|[.#@$~].*");

    private static final int DIRECTORY_ID_BYTES = 8;

    private final Path path;
    private final FileChannel lockFile;
    private volatile Identity identity;

    private DataDirectory(Path path, FileChannel lockFile, Identity identity) {
        this.path = path;
        this.lockFile = lockFile;
        this.identity = identity;
    }

    /**
     * Locks the directory, and creates and formats it if it is new. The caller owns the result.
     *
     * @throws ConfigException if another broker uses the directory or it belongs to another node
     * @throws IOException if it cannot be read or written, or its identity is damaged
     */
    public static DataDirectory open(Path path, int nodeId) throws IOException {
        FileChannel lockFile;
        try {
            Files.createDirectories(path);
            lockFile = lock(path);
        } catch (IOException unusable) {
            throw new IOException(
                    "cannot use data directory " + path + ": " + FileErrors.describe(unusable)
                            + "; check data.dir and its permissions",
                    unusable);
        }
        try {
            return new DataDirectory(path, lockFile, readOrFormat(path, nodeId));
        } catch (Throwable failure) { // a rejected directory must be unlocked
            lockFile.close();
            throw failure;
        }
    }

    /** Restricts the directory to its owner, to protect records and password keys from other users of this machine. */
    public void makePrivate() {
        try {
            Set<PosixFilePermission> mode = Files.getPosixFilePermissions(path);
            if (mode.retainAll(PosixFilePermissions.fromString("rwx------"))) {
                Files.setPosixFilePermissions(path, mode);
            }
        } catch (IOException | UnsupportedOperationException notOurs) {
            LOG.warn(
                    "others may read the data directory; have its owner run chmod 700 on it path={}: {}",
                    path,
                    notOurs.toString());
        }
    }

    private static FileChannel lock(Path path) throws IOException {
        FileChannel channel = FileChannel.open(path.resolve(LOCK_FILE), CREATE, READ, WRITE);
        try {
            if (tryLock(channel) == null) {
                throw new ConfigException(
                        "data directory " + path + " is in use by another broker",
                        "stop that one or set data.dir to a directory of its own");
            }
            return channel;
        } catch (Throwable failure) { // an unlocked channel must not leak its file descriptor
            channel.close();
            throw failure;
        }
    }

    private static @Nullable FileLock tryLock(FileChannel channel) throws IOException {
        try {
            return channel.tryLock();
        } catch (OverlappingFileLockException heldInThisProcess) {
            return null;
        }
    }

    private static Identity readOrFormat(Path path, int nodeId) throws IOException {
        Path file = path.resolve(META_FILE);
        Path copy = path.resolve(META_COPY);
        if (Files.exists(file) || Files.exists(copy)) {
            Identity identity = readEither(path);
            if (identity.nodeId() != nodeId) {
                throw new ConfigException(
                        "data directory " + path + " belongs to node " + identity.nodeId() + ", but node.id is "
                                + nodeId,
                        "correct node.id or data.dir");
            }
            return identity;
        }
        refuseDataWithoutIdentity(path, file);
        Identity identity = Identity.fresh(nodeId, newDirectoryId());
        writeBoth(path, identity);
        return identity;
    }

    /** Reads the file, or its copy if the file is damaged or gone, and repairs the other. */
    private static Identity readEither(Path path) throws IOException {
        Path file = path.resolve(META_FILE);
        Path copy = path.resolve(META_COPY);
        if (!Files.exists(copy) && isKafkas(file)) {
            throw new ConfigException(
                    "data directory " + path + " holds the data of a Kafka broker, which this one cannot read",
                    "set data.dir to a directory of its own");
        }
        Optional<Identity> first = read(file);
        Optional<Identity> second = read(copy);
        if (first.isEmpty() && second.isEmpty()) {
            throw new IOException(file + " and " + copy
                    + " are damaged; restore one from a backup, or empty the data directory so that the broker"
                    + " joins as a new one");
        }
        if (first.isPresent()
                && second.isPresent()
                && !first.get().directoryId().equals(second.get().directoryId())) {
            throw new IOException(file + " has directory id " + first.get().directoryId() + ", but its copy has "
                    + second.get().directoryId() + ": one of them belongs to another data directory; remove that one");
        }
        Identity identity = first.orElseGet(second::orElseThrow);
        if (!first.equals(second)) {
            LOG.error(
                    "rewrote the identity, because one of its two files was damaged, missing or outdated file={}",
                    file);
            writeBoth(path, identity);
        }
        return identity;
    }

    /** Empty for a file that is missing or damaged. */
    static Optional<Identity> read(Path file) throws IOException {
        try {
            return Optional.of(MetaProperties.decode(Files.readAllBytes(file)));
        } catch (NoSuchFileException | IllegalArgumentException useless) {
            LOG.warn("cannot use {}", file, useless);
            return Optional.empty();
        }
    }

    private static boolean isKafkas(Path file) throws IOException {
        return Files.exists(file) && new String(Files.readAllBytes(file), ISO_8859_1).contains(KAFKA_VERSION);
    }

    /** Refuses to format a directory that has data, which would then be served under a new identity. */
    private static void refuseDataWithoutIdentity(Path path, Path file) throws IOException {
        try (Stream<Path> entries = Files.list(path)) {
            Optional<Path> data = entries.filter(entry -> Files.isDirectory(entry) && !isOfTheVolume(entry))
                    .findFirst();
            if (data.isPresent()) {
                throw new IOException("data directory " + path + " holds "
                        + data.get().getFileName() + " but no " + META_FILE + "; restore " + file
                        + " or empty the directory so that the broker joins as a new one");
            }
        }
    }

    /** File systems and storage servers create directories such as {@code .snapshot}, {@code .zfs} and {@code #recycle} in a new volume. */
    private static boolean isOfTheVolume(Path directory) {
        return VOLUME_DIRECTORY.matcher(String.valueOf(directory.getFileName())).matches();
    }

    private static String newDirectoryId() {
        byte[] random = new byte[DIRECTORY_ID_BYTES];
        new SecureRandom().nextBytes(random);
        return HexFormat.of().formatHex(random);
    }

    public Path path() {
        return path;
    }

    /** Never waits for the disk. */
    public Identity identity() {
        return identity;
    }

    /**
     * Durably records the cluster to which the directory belongs.
     *
     * @throws ConfigException if it belongs to another already
     * @throws IOException     if that cannot be made durable
     */
    public synchronized void join(Membership membership) throws IOException {
        Optional<Membership> known = identity.membership();
        if (known.isPresent() && !known.get().clusterId().equals(membership.clusterId())) {
            throw new ConfigException(
                    "data directory " + path + " belongs to cluster "
                            + known.get().clusterId() + ", not to " + membership.clusterId(),
                    "correct data.dir or cluster.seeds");
        }
        if (known.isEmpty()) {
            change(identity.with(membership));
        }
    }

    /**
     * Durably switches to the metadata group of a cluster recovery, so that no later start opens the previous one.
     *
     * @return false, without a change, unless the directory is open and {@code recovered} supersedes its membership
     */
    public synchronized boolean adopt(Membership recovered) throws IOException {
        if (!lockFile.isOpen()
                || identity.membership().filter(recovered::supersedes).isEmpty()) {
            return false;
        }
        change(identity.afterRecovery(recovered));
        return true;
    }

    /** Records that the directory holds a metadata voter, so that the loss of its files is detected. */
    public synchronized void metadataStarted() throws IOException {
        if (!identity.metadataStarted() || identity.metadataRetired()) {
            change(identity.withMetadata(false));
        }
    }

    /** Records that the voter has left the metadata group, so that a restart neither opens nor creates one. */
    public synchronized void metadataRetired() throws IOException {
        if (!identity.metadataRetired()) {
            change(identity.withMetadata(true));
        }
    }

    /** Records the current metadata voters, for a restart at which all earlier ones are gone. */
    public synchronized void contacts(List<VoterContact> voters) throws IOException {
        if (!identity.contacts().equals(voters)) {
            change(identity.with(voters));
        }
    }

    /**
     * Records the cluster's feature level before any of its formats is written. A release that does not know the level then
     * refuses to start, instead of treating newer files as damaged.
     */
    public synchronized void featureLevel(int level) throws IOException {
        if (level > identity.formatVersion()) {
            change(identity.withFormat(level));
        }
    }

    private void change(Identity changed) throws IOException {
        writeBoth(path, changed);
        identity = changed;
    }

    /** Writes the copy first. If a crash leaves the change only there, it is valid but nothing relies on it yet. */
    private static void writeBoth(Path path, Identity identity) throws IOException {
        ByteBuffer content = ByteBuffer.wrap(MetaProperties.encode(identity));
        DurableFiles.replace(path.resolve(META_COPY), content);
        DurableFiles.replace(path.resolve(META_FILE), content);
    }

    /** Unlocks the directory. */
    @Override
    public void close() throws IOException {
        lockFile.close();
    }
}
