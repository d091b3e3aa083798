package io.flotilla.suite.checkout;

import java.util.List;

/** Replaces the JVM flags of the brokers that this process starts. By default they are those of {@code flotilla dev}. */
public final class JvmFlags {
    /** The system property with additional flags for Kafka's brokers, separated by spaces. */
    public static final String KAFKA = "flotilla.kafka.jvm.flags";

    private static final String FLOTILLA = "flotilla.broker.jvm.flags";
    private static final String C1_ONLY = "-XX:TieredStopAtLevel=1";

    private JvmFlags() {}

    /** Adds flags for the brokers that start until the result is run. */
    public static Runnable add(List<String> flags) {
        String before = System.getProperty(FLOTILLA, "");
        System.setProperty(FLOTILLA, before + " " + String.join(" ", flags));
        return () -> System.setProperty(FLOTILLA, before);
    }

    /** Selects the flags of {@code flotilla broker start}, which {@code deploy/flotilla} passes to a suite. */
    public static void useProduction() {
        System.setProperty(FLOTILLA, System.getProperty("flotilla.production.jvm.flags", ""));
    }

    /** Turns off the C2 compiler, which only slows down brokers that run for seconds. */
    public static void useQuickStart() {
        System.setProperty(FLOTILLA, C1_ONLY);
        System.setProperty(KAFKA, C1_ONLY);
    }
}
