package io.flotilla.suite.compare;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.lang.reflect.Method;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/**
 * Runs Kafka's tools one after another in one JVM, because a cold JVM would mostly measure JIT compilation. Each input
 * line names a class and the arguments for its main method. {@code Class#method} selects another method, for tools
 * whose main method exits the JVM.
 */
public final class ToolLoop {
    /** The line that marks the end of a tool's output. */
    static final String DONE = "tool done";

    private ToolLoop() {}

    public static void main(String[] arguments) throws IOException, ReflectiveOperationException {
        var lines = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        for (String line = lines.readLine(); line != null; line = lines.readLine()) {
            String[] words = line.split(" ", -1);
            Object own = Arrays.copyOfRange(words, 1, words.length);
            String[] name = words[0].split("#", -1);
            Method method =
                    Class.forName(name[0]).getDeclaredMethod(name.length > 1 ? name[1] : "main", String[].class);
            method.setAccessible(true);
            method.invoke(null, own);
            System.out.println(DONE);
        }
    }
}
