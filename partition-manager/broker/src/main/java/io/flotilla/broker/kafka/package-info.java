/**
 * The Kafka protocol, over the same partitions, groups and topics as gRPC.
 *
 * <p>{@code net} has the socket server and request ordering, {@code codec} the wire format, {@code data} Produce, Fetch and
 * Metadata, {@code group} consumer groups and offsets, and {@code admin} topic and cluster administration. {@code sasl} has
 * password authentication, and {@code access} the administration of users, ACLs and quotas.
 * {@link io.flotilla.broker.kafka.Handlers} dispatches each request to its handler.
 *
 * <pre>{@code
 * client --TCP--> FrameDecoder --> Connection --> RequestDecoder --> Handlers --> one Handler for each API
 *                 charges the      starts in      Kafka's message                 | ProduceService, FetchService,
 *                 byte budget      order          classes                         | OffsetFinder, TopicAdmin, as for gRPC
 * client <------- ResponseWriter <-- responses in order <-- ResponseEncoder <-----+
 * }</pre>
 *
 * <p>{@code RequiredPermissions} lists what each API requires, and handlers check individual topics and groups with the
 * client's {@link io.flotilla.broker.kafka.RequestAuthorizer}.
 *
 * <p>Two event loops frame requests and write responses. Requests run on the pool that gRPC uses too. The module
 * {@code kafka-protocol} relocates Kafka's message classes to a package of ours, so that a program's tests can run a broker
 * next to any version of kafka-clients (ADR 0018).
 *
 * <p>Fetches are zero-copy unless they are small. A {@code LogSlice} locates whole batches in a segment by their headers, and
 * the kernel sends them from the page cache to the socket (ADR 0020). If a byte cannot be sent, the connection closes,
 * because the response's length has already been sent. With TLS the bytes pass through a small buffer instead.
 */
@NullMarked
package io.flotilla.broker.kafka;

import org.jspecify.annotations.NullMarked;
