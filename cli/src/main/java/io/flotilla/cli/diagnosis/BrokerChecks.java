package io.flotilla.cli.diagnosis;

import io.flotilla.client.BrokerDescription;
import io.flotilla.client.BrokerReport;
import io.flotilla.client.BrokerStatistics;
import io.flotilla.client.ClusterDescription;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Finds problems of brokers and of the metadata quorum. */
final class BrokerChecks {
    /** The same period as in the alert FlotillaCertificateEndsSoon. */
    private static final Duration CERTIFICATE_NOTICE = Duration.ofDays(14);

    private static final int MIB_SHIFT = 20;

    private BrokerChecks() {}

    static List<Finding> of(ClusterSample sample) {
        List<Finding> findings = new ArrayList<>();
        if (sample.metadataLeader().isEmpty()) {
            findings.add(metadataWithoutLeader(sample));
        }
        for (BrokerDescription broker : sample.registeredBrokers()) {
            int id = broker.brokerId();
            if (sample.hasSecurityMismatch(id)) {
                findings.add(securityMismatch(id, sample));
            } else if (sample.broker(id).isSilent()) {
                findings.add(down(broker, sample));
            }
            findings.addAll(AlarmChecks.of(id, sample.alarms(id)));
            if (sample.isIsolated(id) && !sample.hasCriticalAlarm(id)) {
                findings.add(isolated(id, sample));
            }
            if (hasFullDisk(broker, sample)) {
                findings.add(diskFull(id, sample.statistics(id)));
            }
            sample.statistics(id).ifPresent(statistics -> addCertificates(id, statistics, sample.at(), findings));
        }
        return findings;
    }

    /** The flag in the metadata stays set until well above the reserve, but a broker cannot set it without a metadata leader. */
    static boolean hasFullDisk(BrokerDescription broker, ClusterSample sample) {
        return sample.broker(broker.brokerId()).current().isPresent()
                && (broker.availability().diskFull()
                        || sample.statistics(broker.brokerId())
                                .filter(disk -> disk.diskFreeBytes() < disk.diskReserveBytes())
                                .isPresent());
    }

    private static Finding metadataWithoutLeader(ClusterSample sample) {
        List<Integer> voters = sample.cluster()
                .last()
                .map(ClusterDescription::metadataVoterBrokerIds)
                .orElse(List.of());
        List<Integer> silent =
                voters.stream().filter(id -> sample.broker(id).isSilent()).toList();
        boolean lacksMajority = !silent.isEmpty() && 2 * silent.size() >= voters.size();
        return new Finding(
                Cause.METADATA_WITHOUT_LEADER,
                Subject.CLUSTER,
                "The metadata has no leader, so topics cannot be changed and consumer groups cannot commit.",
                List.of(
                        "Its voters are " + Phrases.brokers(voters) + ".",
                        silent.isEmpty()
                                ? "All of them respond to clients."
                                : "No response from " + Phrases.brokers(silent) + "."),
                lacksMajority
                        ? "Start " + Phrases.brokers(silent)
                                + ". A majority of the voters must run. Recover the cluster only if their disks are gone for good."
                        : "Check that the voters can reach each other on their Raft ports.",
                lacksMajority ? "flotilla cluster recover --dry-run" : "flotilla cluster show --wait healthy");
    }

    private static Finding down(BrokerDescription broker, ClusterSample sample) {
        String notFenced = sample.metadataLeader().isEmpty()
                ? "Without a metadata leader, the cluster cannot fence it."
                : "The cluster has not fenced it yet. If that lasts, only clients cannot reach it, and draining it moves its leaderships.";
        return new Finding(
                Cause.BROKER_DOWN,
                Subject.broker(broker.brokerId()),
                "Broker " + broker.brokerId() + " does not respond.",
                List.of(
                        sample.broker(broker.brokerId()).failureText(),
                        broker.availability()
                                        .fencedSince()
                                        .map(since -> "The cluster has had no heartbeat from it since "
                                                + since.truncatedTo(ChronoUnit.SECONDS) + ".")
                                        .orElse(notFenced)
                                + (broker.availability().diskFull() ? " It last reported a full disk." : "")),
                "Start the broker at " + broker.address()
                        + ", or check its log and its network. If it is gone for good, decommission it.",
                "flotilla broker decommission " + broker.brokerId() + " --dry-run");
    }

    private static Finding securityMismatch(int id, ClusterSample sample) {
        List<String> evidence = new ArrayList<>(
                List.of("Broker " + id + ": " + sample.broker(id).failureText()));
        sample.reports()
                .filter(report -> !report.security().isEmpty())
                .collect(Collectors.groupingBy(
                        BrokerReport::security,
                        TreeMap::new,
                        Collectors.mapping(report -> report.status().brokerId(), Collectors.toList())))
                .forEach((mode, ids) ->
                        evidence.add("The setting on " + Phrases.brokers(ids) + " is security=" + mode + "."));
        return new Finding(
                Cause.SECURITY_MISMATCH,
                Subject.broker(id),
                "The security settings of broker " + id
                        + " do not match those of the other brokers, so it cannot join them.",
                evidence,
                "Give all brokers the same value of security, and certificates from the same CA. Change between off and required only through optional.",
                "flotilla broker start --print-config --config FILE");
    }

    private static Finding isolated(int id, ClusterSample sample) {
        return new Finding(
                Cause.BROKER_ISOLATED,
                Subject.broker(id),
                "Broker " + id + " is cut off from the cluster.",
                List.of(
                        "It responds to clients, but has no contact with the leader of the metadata.",
                        "Other brokers follow broker " + sample.metadataLeader().orElseThrow() + "."),
                "Check the network, the firewall and the certificates between it and the other brokers, on the gRPC and Raft ports.",
                "flotilla broker show " + id);
    }

    private static Finding diskFull(int id, Optional<BrokerStatistics> statistics) {
        return new Finding(
                Cause.DISK_FULL,
                Subject.broker(id),
                "The disk of broker " + id + " is full, so it refuses appends.",
                List.of(statistics
                        .map(disk -> String.format(
                                Locale.ROOT,
                                "%,d MiB of %,d MiB are free, and disk.reserve.bytes is %,d MiB.",
                                disk.diskFreeBytes() >> MIB_SHIFT,
                                disk.diskTotalBytes() >> MIB_SHIFT,
                                disk.diskReserveBytes() >> MIB_SHIFT))
                        .orElse("It has reported less free space than disk.reserve.bytes.")),
                "Enlarge the disk, shorten a topic's retention, trim partitions, or delete a topic with --now."
                        + " The broker resumes at 1.25 times the reserve.",
                "flotilla topic alter TOPIC --set retention.ms=1d --dry-run");
    }

    private static void addCertificates(int id, BrokerStatistics statistics, Instant now, List<Finding> findings) {
        String renewal = "flotilla cert create " + id + "=HOST";
        statistics
                .certificateExpiresAt()
                .filter(expiry -> expiry.isBefore(now.plus(CERTIFICATE_NOTICE)))
                .ifPresent(expiry -> findings.add(new Finding(
                        Cause.CERTIFICATE_EXPIRING,
                        Subject.broker(id),
                        "A certificate of broker " + id + (expiry.isAfter(now) ? " expires soon." : " has expired."),
                        List.of("Its own certificate or that of a CA is valid until " + expiry
                                + ". After that, no new connection succeeds."),
                        "Renew the certificate and copy it to the broker. No restart is needed.",
                        renewal)));
        if (statistics.certificateFilesInvalid()) {
            findings.add(new Finding(
                    Cause.CERTIFICATE_FILES_INVALID,
                    Subject.broker(id),
                    "The certificate files of broker " + id + " are invalid, so it would not start again.",
                    List.of("The tls.* files have changed, and the broker still uses the previous certificates."),
                    "Correct the files. The broker's log says what is wrong with them.",
                    renewal));
        }
    }
}
