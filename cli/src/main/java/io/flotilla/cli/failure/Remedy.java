package io.flotilla.cli.failure;

import io.flotilla.protocol.error.ErrorCode;
import io.flotilla.protocol.error.LogException;
import io.flotilla.protocol.text.NumericTime;
import java.util.Collections;
import java.util.Set;

/** The suggested next step for each error code that a broker returns. */
final class Remedy {
    /** The error details that report the remaining capacity for replicas and the total partition count. */
    private static final Set<String> DETAILS_OF_FULL_CLUSTERS = Set.of("replicas_room", "cluster_partition_count");

    private Remedy() {}

    /** Whether the cluster is at capacity: the requested count is valid, and even a smaller one may not fit. */
    static boolean isClusterFull(LogException refused) {
        return refused.code() == ErrorCode.INVALID_PARTITION_COUNT
                && !Collections.disjoint(refused.details().keySet(), DETAILS_OF_FULL_CLUSTERS);
    }

    static String of(LogException refused) {
        if (isClusterFull(refused)) {
            return "start more brokers, raise their replicas.max or heap, or delete topics that nobody"
                    + " needs (with --now, else they count until their grace period ends)";
        }
        if (refused.details().containsKey("oauth_error")) {
            return "check the identity provider and the profile's oauth.* keys; a person logs in with `flotilla login`";
        }
        return switch (refused.code()) {
            case UNKNOWN_TOPIC ->
                "`flotilla topic list` shows the topics, with --deleted those that `flotilla topic undelete` restores,"
                        + " `flotilla topic create NAME` creates one";
            case UNKNOWN_PARTITION -> "`flotilla topic show NAME` shows the partitions of a topic";
            case TOPIC_ALREADY_EXISTS ->
                "choose another name, or let `flotilla topic create --if-not-exists` keep the topic as it is";
            case INVALID_TOPIC_NAME -> "use 1 to 249 letters, digits, '.', '_' or '-'";
            case INVALID_PARTITION_COUNT ->
                "pass --partitions with a number up to 10000; a topic's number can only grow";
            case INVALID_REPLICATION_FACTOR ->
                "start more brokers (`flotilla cluster show` lists them), or give the topic fewer replicas with -r";
            case INVALID_CONFIG -> "correct the setting; deploy/docs/configuration.md lists those of a topic";
            case INVALID_REQUEST -> "correct the value; --help lists what the command takes";
            case UNSUPPORTED_COMPRESSION -> "use --compression none, gzip, snappy, lz4 or zstd";
            case OFFSET_OUT_OF_RANGE ->
                NumericTime.of(refused.details().getOrDefault("offset", ""))
                        .map(time -> "if you mean a time, write " + time)
                        .orElse("`flotilla topic show NAME` shows the readable offsets; earliest,"
                                + " latest and times are also accepted");
            case NOT_LEADER, LEADER_NOT_READY ->
                "an election is under way: run again, and if it lasts see `flotilla topic show NAME` for the leaders";
            case NO_QUORUM ->
                "a majority of the replicas must run: start the missing brokers (`flotilla cluster show`)";
            case TIMEOUT ->
                "check `flotilla cluster show`; whether it was done is unknown, so verify that before running again";
            case OVERLOADED -> "run again after a pause, or send less at a time";
            case BROKER_NOT_AVAILABLE ->
                "check that a broker runs there: `flotilla dev` starts one, -b HOST:PORT or FLOTILLA_BOOTSTRAP names it";
            case STORAGE_FAILURE -> "check the broker's log: its disk is failing or its files are damaged";
            case DISK_FULL ->
                "free some space on the broker's disk, with `flotilla topic trim` or a shorter retention.ms";
            case RECORD_TOO_LARGE -> "send smaller records, or raise max.message.bytes of the topic";
            case CORRUPT_BATCH, INVALID_RECORD -> "run again; if it repeats, the network or this client changes bytes";
            case OUT_OF_ORDER_SEQUENCE, PRODUCER_FENCED, UNKNOWN_PRODUCER ->
                "run again: each run is a new producer; first check which records arrived";
            case UNSUPPORTED_VERSION ->
                refused.details().containsKey("feature_level")
                        ? "`flotilla cluster upgrade` raises the feature level"
                        : "use a command line of the brokers' version: `flotilla cluster show`";
            case UNKNOWN_BROKER -> "`flotilla broker list` shows the brokers";
            case UNKNOWN_OPERATION -> "`flotilla operation list` shows the operations";
            case END_OFFSET_MISMATCH -> "read the records that were appended meanwhile, and try again";
            case CONFLICT ->
                refused.details().containsKey("mirror_source_topic_id")
                        ? "`flotilla mirror status` lists the mirror topics"
                        : refused.details().containsKey("archive")
                                ? "`flotilla backup status` and `flotilla backup list` show the state of the backup"
                                : "`flotilla operation list` and `flotilla broker list` show what is under way";
            case UNKNOWN_GROUP -> "`flotilla group list` shows the groups; one begins with its first member or commit";
            case UNKNOWN_MEMBER, FENCED_MEMBER_EPOCH ->
                "run again: another member continues from the last committed offset meanwhile";
            case GROUP_NOT_EMPTY -> "stop the group's members first";
            case GROUP_FULL -> "use fewer members: a group can have 1000";
            case INSTANCE_IN_USE -> "stop the process with the same instance id, or choose another one";
            case OFFSET_METADATA_TOO_LARGE -> "commit shorter metadata";
            case NOT_AUTHENTICATED ->
                "log in with --profile NAME, or with --tls-ca-file, --user and --password-file; on a broker's machine"
                        + " --broker broker.properties needs no password";
            case NOT_AUTHORIZED ->
                "ask an administrator to grant it, or log in as another user; `flotilla acl check` names the ACL"
                        + " that decides";
            case SECURITY_DISABLED ->
                "create certificates with `flotilla cert create`, and restart the brokers with security=optional or"
                        + " required";
            case UNKNOWN_USER -> "`flotilla user list` and `flotilla acl list` show the users";
            case UNKNOWN_TRANSACTIONAL_ID -> "`flotilla transaction list --all` shows the transactional ids";
            case INVALID_TRANSACTION_STATE, CONCURRENT_TRANSACTIONS, TRANSACTION_ABORTABLE, UNSTABLE_OFFSETS ->
                "`flotilla transaction list` shows the open transactions";
            case INVALID_TRANSACTION_TIMEOUT -> "use a timeout up to the brokers' transaction.max.timeout.ms";
            case INTERNAL -> "this is a bug: the broker's log has its cause";
        };
    }
}
