"""The producer. No public API.

A record goes through `ProducerCore`, which finds its topic, `Partitioner` and `Accumulator`, which gathers records into
batches. `PartitionSender` keeps a `Lane` to the leader, its part of the one append stream to that broker, and empties the
partition's `Outbox`, which obeys `InFlightWindow`, the pure rules of sequences, order and retries, and cuts batches that
`BatchLimit` no longer allows. `BufferBudget` makes senders wait for room. What is unsent when the program ends is the matter
of `leftovers`. `ConditionalAppender` uses none of these: it sends each append as one unary call.
"""
