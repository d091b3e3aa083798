package io.flotilla.metadata.core.setting;

import static io.flotilla.metadata.TopicConfig.CLEANUP_POLICY;
import static io.flotilla.metadata.TopicConfig.LOCAL_RETENTION_BYTES;
import static io.flotilla.metadata.TopicConfig.LOCAL_RETENTION_MS;
import static io.flotilla.metadata.TopicConfig.REMOTE_COPY_DISABLE;
import static io.flotilla.metadata.TopicConfig.REMOTE_DELETE_ON_DISABLE;
import static io.flotilla.metadata.TopicConfig.REMOTE_STORAGE;
import static io.flotilla.metadata.TopicConfig.RETENTION_BYTES;
import static io.flotilla.metadata.TopicConfig.RETENTION_MS;

import io.flotilla.metadata.MetadataImage;
import io.flotilla.metadata.Outcome.Rejected;
import io.flotilla.metadata.TopicConfig;
import io.flotilla.metadata.setting.TopicSetting;
import io.flotilla.protocol.error.ErrorCode;
import io.flotilla.raftlog.feature.Feature;
import java.util.Map;
import java.util.Optional;

/** Kafka's rules for the settings of tiered storage. The maps are settings in force, which include the cluster's defaults. */
public final class TieringRules {
    private TieringRules() {}

    /** @param before empty for a new topic */
    public static Optional<Rejected> validate(
            MetadataImage image, Map<String, String> before, Map<String, String> after) {
        boolean wasTiered = REMOTE_STORAGE.isTrueIn(before);
        if (!REMOTE_STORAGE.isTrueIn(after)) {
            return wasTiered && !REMOTE_DELETE_ON_DISABLE.isTrueIn(after)
                    ? invalid(
                            REMOTE_STORAGE,
                            "cannot be turned off alone, because some records may be only in the object store; set "
                                    + REMOTE_DELETE_ON_DISABLE.key() + "=true to delete them, or leave it on and set "
                                    + REMOTE_COPY_DISABLE.key() + "=true to keep them")
                    : Optional.empty();
        }
        if (!image.supports(Feature.ARCHIVE)) {
            return invalid(REMOTE_STORAGE, "needs " + Feature.ARCHIVE.requirementAt(image.featureLevel()));
        }
        if (CLEANUP_POLICY.in(after).contains("compact")) {
            return invalid(
                    REMOTE_STORAGE, "does not apply to compacted topics; leave it out, or change cleanup.policy");
        }
        return validateLocal(after, LOCAL_RETENTION_BYTES, RETENTION_BYTES)
                .or(() -> validateLocal(after, LOCAL_RETENTION_MS, RETENTION_MS));
    }

    private static Optional<Rejected> validateLocal(
            Map<String, String> config, TopicSetting local, TopicSetting total) {
        long kept = local.numberIn(config);
        long all = total.numberIn(config);
        if (kept == TopicConfig.SAME_RETENTION || kept == all) {
            return Optional.empty();
        }
        if (REMOTE_COPY_DISABLE.isTrueIn(config)) {
            return invalid(
                    local,
                    kept + " differs from " + total.key() + " " + all + " although " + REMOTE_COPY_DISABLE.key()
                            + " is true; set it to -2");
        }
        return all >= 0 && (kept < 0 || kept > all)
                ? invalid(
                        local, kept + " keeps more than " + total.key() + " " + all + "; lower one or raise the other")
                : Optional.empty();
    }

    private static Optional<Rejected> invalid(TopicSetting setting, String fault) {
        return Optional.of(
                new Rejected(ErrorCode.INVALID_CONFIG, setting.key() + " " + fault, Map.of("config", setting.key())));
    }
}
