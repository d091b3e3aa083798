package io.flotilla.chaos.inject;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import org.jboss.byteman.agent.Main;

/**
 * Builds the JVM flags that load Byteman scripts. A JVM can have only one Byteman agent, so all its scripts are loaded
 * together.
 */
final class BytemanAgent {
    private BytemanAgent() {}

    /**
     * Extracts the scripts and returns the flags of a JVM that runs with them.
     *
     * @param directory for scripts and counters; without spaces, as flags in an environment variable cannot have any
     * @param scripts   names of resources beside this class
     */
    static List<String> flags(Path directory, List<String> scripts) {
        Path absolute = directory.toAbsolutePath().normalize();
        if (absolute.toString().contains(" ")) {
            throw new IllegalArgumentException("'" + absolute + "' has a space; choose a directory without one");
        }
        StringBuilder agent = new StringBuilder("-javaagent:").append(jar()).append('=');
        List<String> options = new ArrayList<>();
        if (scripts.contains(JvmFault.SCRIPT)) { // it has rules for classes of the JDK
            options.add("boot:" + jar());
        }
        for (String script : scripts) {
            options.add("script:" + extract(script, absolute));
        }
        return List.of(
                agent.append(String.join(",", options)).toString(),
                // No rule is for the subclasses of a class, and looking for those slows every start down.
                "-Dorg.jboss.byteman.skip.overriding.rules=true",
                "-Dflotilla.chaos.hits=" + hits(absolute));
    }

    /** Returns the directory in which the rules count their hits. */
    static Path hits(Path directory) {
        return directory.toAbsolutePath().normalize().resolve("hits");
    }

    static Path extract(String script, Path absolute) {
        Path file = absolute.resolve(script);
        try (InputStream content = BytemanAgent.class.getResourceAsStream(script)) {
            if (content == null) {
                throw new IllegalStateException("the module has no script '" + script + "'");
            }
            Files.createDirectories(absolute);
            Files.copy(content, file, StandardCopyOption.REPLACE_EXISTING);
            return file;
        } catch (IOException failure) {
            throw new UncheckedIOException("cannot write " + file, failure);
        }
    }

    private static Path jar() {
        try {
            return Path.of(Main.class
                    .getProtectionDomain()
                    .getCodeSource()
                    .getLocation()
                    .toURI());
        } catch (URISyntaxException bug) {
            throw new IllegalStateException(bug);
        }
    }
}
