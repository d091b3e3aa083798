/**
 * This package lets Kafka's tools administer users, rules and quotas. It puts their requests into the words of
 * {@link io.flotilla.broker.access.AccessAdmin}, which gRPC uses too.
 */
@NullMarked
package io.flotilla.broker.kafka.access;

import org.jspecify.annotations.NullMarked;
