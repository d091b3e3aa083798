package io.flotilla.metadata.core;

import io.flotilla.metadata.MetadataImage;
import io.flotilla.metadata.Outcome.Rejected;
import io.flotilla.protocol.error.ErrorCode;
import io.flotilla.raftlog.feature.Feature;
import java.util.Map;
import java.util.Optional;

/** Rejections that several rules share. */
final class Rejections {
    private Rejections() {}

    static Rejected unknownBroker(int id) {
        return new Rejected(
                ErrorCode.UNKNOWN_BROKER,
                "broker " + id + " is not registered with the cluster; list the brokers to find its id",
                Map.of("broker_id", Integer.toString(id)));
    }

    /** Rejects a valid request that conflicts with the cluster's current state. */
    static Optional<Rejected> conflict(String message, Map<String, String> details) {
        return Optional.of(new Rejected(ErrorCode.CONFLICT, message, details));
    }

    static Rejected invalid(String message, Map<String, String> details) {
        return new Rejected(ErrorCode.INVALID_REQUEST, message, details);
    }

    static Optional<Rejected> refused(String message, Map<String, String> details) {
        return Optional.of(invalid(message, details));
    }

    static Rejected needs(Feature feature, String what, MetadataImage image) {
        return invalid(
                what + " needs " + feature.requirementAt(image.featureLevel()),
                Map.of("feature_level", Integer.toString(image.featureLevel())));
    }
}
