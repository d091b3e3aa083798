package io.flotilla.client;

import java.time.Duration;

/** A program that ends without closing anything, as first ones do; {@link ProcessEndTest} runs it in a process of its own. */
final class UnclosedProducerProgram {
    static final int RECORDS = 100;

    private UnclosedProducerProgram() {}

    /** @param args the bootstrap address, and how the program ends */
    @SuppressWarnings("FutureReturnValueIgnored") // that is the point
    public static void main(String[] args) {
        ProducerSettings settings =
                ProducerSettings.DEFAULT.withLinger(Duration.ofSeconds(10)).withDeliveryTimeout(Duration.ofSeconds(11));
        Producer producer = FlotillaClient.connect(args[0]).producer(settings);
        for (int i = 0; i < RECORDS; i++) {
            producer.send(ProducerRecord.of("orders", null, new byte[] {(byte) i}));
        }
        switch (args[1]) {
            case "exit" -> System.exit(3);
            case "exit in callback" -> {
                producer.send(ProducerRecord.of("orders", null, new byte[1])).thenAccept(stored -> {
                    producer.send(ProducerRecord.of("orders", null, new byte[1]));
                    System.exit(3);
                });
                producer.flush();
            }
            case "throw" -> throw new IllegalArgumentException("a bug of the program");
            default -> System.out.println("sent");
        }
    }
}
