package io.flotilla.released;

import io.flotilla.broker.config.BrokerKeys;
import io.flotilla.broker.metrics.BrokerMetrics;
import io.flotilla.cli.Terminal;
import io.flotilla.metadata.TopicConfig;
import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.Method;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Enumeration;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.regex.Pattern;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import picocli.CommandLine;

/**
 * What people and programs use of a release: commands, options, settings and metrics by name, and the classes of its public
 * packages. {@code keep-release} runs {@link #main} with the jars of a release and keeps both; the tests beside it compare
 * them with today's. So this file may use nothing that the oldest release kept lacks.
 */
final class ReleasedSurface {
    /** Classes that programs are written against; the package tours say which packages are public. */
    private static final Pattern PUBLIC_CLASS =
            Pattern.compile("io/flotilla/(client/([^/]+|(typed|tracing|metrics)/[^/]+)|protocol/(error|record)/[^/]+"
                    + "|junit/[^/]+|broker/embedded/Embedded(Cluster|Settings))\\.class");

    private static final long ENTRY_TIME = 1_700_000_000_000L;

    private ReleasedSurface() {}

    /**
     * Writes what is kept of a release.
     *
     * @param arguments the directory to write to, and the release's jars
     */
    public static void main(String[] arguments) throws IOException {
        Path directory = Path.of(arguments[0]);
        Files.write(directory.resolve("names.txt"), names());
        try (ZipOutputStream classes = new ZipOutputStream(Files.newOutputStream(directory.resolve("classes.jar")))) {
            for (String jar : Arrays.asList(arguments).subList(1, arguments.length)) {
                copyPublicClasses(jar, classes);
            }
        }
    }

    private static void copyPublicClasses(String jar, ZipOutputStream classes) throws IOException {
        try (JarFile from = new JarFile(jar)) {
            for (Enumeration<JarEntry> entries = from.entries(); entries.hasMoreElements(); ) {
                JarEntry entry = entries.nextElement();
                if (PUBLIC_CLASS.matcher(entry.getName()).matches()) {
                    try (InputStream bytes = from.getInputStream(entry)) {
                        add(classes, entry.getName(), bytes.readAllBytes());
                    }
                }
            }
        }
    }

    static void add(ZipOutputStream zip, String name, byte[] bytes) throws IOException {
        ZipEntry entry = new ZipEntry(name);
        entry.setTime(ENTRY_TIME);
        zip.putNextEntry(entry);
        zip.write(bytes);
        zip.closeEntry();
    }

    /** Names everything that is typed or read by name, a line each. */
    static SortedSet<String> names() {
        SortedSet<String> names = new TreeSet<>();
        addCommands(root(), names);
        BrokerKeys.ALL.forEach(key -> {
            names.add("setting " + key.name());
            key.aliases().forEach(alias -> names.add("setting " + alias));
        });
        TopicConfig.keys().forEach(key -> names.add("topic setting " + key));
        BrokerMetrics.catalog().forEach(metric -> {
            names.add("metric " + metric.name());
            metric.labels().forEach(label -> names.add("metric " + metric.name() + " label " + label));
        });
        return names;
    }

    private static void addCommands(CommandLine command, SortedSet<String> names) {
        String path = command.getCommandSpec().qualifiedName();
        names.add("command " + path);
        List<String> words = new ArrayList<>();
        command.getCommandSpec().options().forEach(option -> words.addAll(Arrays.asList(option.names())));
        command.getCommandSpec().positionalParameters().forEach(word -> words.add(word.paramLabel()));
        words.forEach(word -> names.add("command " + path + " " + word));
        command.getSubcommands().values().forEach(below -> addCommands(below, names));
    }

    /** The root of all commands is no public API, so it is looked up by name. */
    private static CommandLine root() {
        try {
            Method commandLine =
                    Class.forName("io.flotilla.launcher.Flotilla").getDeclaredMethod("commandLine", Terminal.class);
            commandLine.setAccessible(true);
            return (CommandLine) commandLine.invoke(null, Terminal.ofProcess());
        } catch (ReflectiveOperationException moved) {
            throw new IllegalStateException("the root of all commands is not where it was", moved);
        }
    }

    /** One line of {@link #names()} a line. */
    static List<String> lines(InputStream text) throws IOException {
        return new String(text.readAllBytes(), StandardCharsets.UTF_8).lines().toList();
    }
}
