package io.flotilla.broker.service;

import io.flotilla.broker.fetch.FetchService;
import io.flotilla.broker.fetch.OffsetFinder;
import io.flotilla.broker.produce.ProduceService;
import io.flotilla.broker.produce.ProducerIds;
import io.flotilla.broker.replica.ReplicaLookup;

/** The services that append and read records. */
public record DataServices(
        ReplicaLookup replicas,
        ProduceService produce,
        ProducerIds producerIds,
        FetchService fetch,
        OffsetFinder offsets) {}
