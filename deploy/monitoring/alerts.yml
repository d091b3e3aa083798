# Alerts worth waking somebody for. What each means and what to do: deploy/docs/monitoring.md, under the alert's name.
# `job="flotilla"` is the name of the scrape job there.
groups:
  - name: flotilla
    rules:
      - alert: FlotillaBrokerDown
        expr: up{job="flotilla"} == 0
        for: 2m
        labels:
          severity: critical
        annotations:
          summary: "Broker {{ $labels.instance }} has not responded for 2 minutes."

      - alert: FlotillaBrokerCannotServe
        expr: flotilla_alarm{kind=~"disk_stalled|thread_stuck|heap_exhausted|listener_down"} == 1
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: "Broker {{ $labels.instance }} has reported {{ $labels.kind }} for a minute."

      - alert: FlotillaBrokerDegraded
        expr: flotilla_alarm{kind!~"disk_stalled|thread_stuck|heap_exhausted|listener_down"} == 1
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "Broker {{ $labels.instance }} has reported {{ $labels.kind }} for 5 minutes."

      - alert: FlotillaPartitionsLeaderless
        expr: flotilla_partitions_leaderless > 0
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: "{{ $value }} replicas on {{ $labels.instance }} have known no leader for a minute."

      - alert: FlotillaPartitionsOffline
        expr: flotilla_partitions_offline > 0
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: "{{ $value }} partitions of the cluster have had no leader for a minute."

      - alert: FlotillaReplicasStopped
        expr: flotilla_replicas{role="stopped"} > 0
        for: 15m
        labels:
          severity: critical
        annotations:
          summary: "{{ $value }} replicas on {{ $labels.instance }} have stopped and are not repaired."

      - alert: FlotillaMetadataLeaderless
        expr: flotilla_metadata_leader_known == 0
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: "Broker {{ $labels.instance }} has known no leader of the metadata for a minute."

      - alert: FlotillaUnderReplicated
        expr: flotilla_partitions_under_replicated > 0
        for: 15m
        labels:
          severity: warning
        annotations:
          summary: "{{ $value }} partitions led by {{ $labels.instance }} have a follower that is away or behind."

      - alert: FlotillaBrokerNotReady
        expr: flotilla_ready == 0
        for: 15m
        labels:
          severity: warning
        annotations:
          summary: "Broker {{ $labels.instance }} has not been ready for 15 minutes."

      - alert: FlotillaDiskLow
        expr: flotilla_disk_space_level > 0
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: "Broker {{ $labels.instance }} refuses appends: its disk is too full."

      - alert: FlotillaDiskFillsUp
        expr: >-
          predict_linear(flotilla_disk_free_bytes[6h], 24 * 3600) < flotilla_disk_reserve_bytes
          and flotilla_disk_free_bytes < 0.25 * flotilla_disk_total_bytes
        for: 1h
        labels:
          severity: warning
        annotations:
          summary: "The disk of {{ $labels.instance }} will be too full for appends within a day."

      - alert: FlotillaSlowFlushes
        expr: >-
          histogram_quantile(0.99,
          sum by (instance, le) (rate(flotilla_raft_log_flush_duration_seconds_bucket[10m]))) > 0.5
        for: 15m
        labels:
          severity: warning
        annotations:
          summary: "One in a hundred flushes on {{ $labels.instance }} takes longer than 0.5 s."

      - alert: FlotillaAppendsFail
        expr: >-
          sum by (instance) (
          rate(flotilla_append_errors_total{code=~"OVERLOADED|DISK_FULL|STORAGE_FAILURE|TIMEOUT|NO_QUORUM|INTERNAL"}[5m]))
          > 0.01 * sum by (instance) (rate(flotilla_append_duration_seconds_count[5m]))
        for: 10m
        labels:
          severity: critical
        annotations:
          summary: "More than 1% of the batches that come to {{ $labels.instance }} are refused."

      - alert: FlotillaConsumerLag
        expr: max by (group, topic) (flotilla_group_lag_seconds) > 600
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: "Group {{ $labels.group }} is more than ten minutes behind in topic {{ $labels.topic }}."

      - alert: FlotillaTransactionOpenTooLong
        expr: flotilla_open_transaction_age_seconds > 300
        labels:
          severity: warning
        annotations:
          summary: "A transaction holds back the consumers of a partition that {{ $labels.instance }} leads."

      - alert: FlotillaLeadershipUnstable
        expr: >-
          sum by (instance) (increase(flotilla_leadership_changes_total[30m]))
          > 20 + 4 * sum by (instance) (flotilla_replicas)
        for: 15m
        labels:
          severity: warning
        annotations:
          summary: "Leaderships on {{ $labels.instance }} come and go."

      - alert: FlotillaHistoryConflict
        expr: flotilla_raft_history_conflicts_total > 0 unless flotilla_raft_history_conflicts_total == flotilla_raft_history_conflicts_total offset 1h
        labels:
          severity: warning
        annotations:
          summary: "A replica on {{ $labels.instance }} conflicted with its leader, as after a restore from snapshots."

      - alert: FlotillaNetworkDamagesData
        expr: increase(flotilla_raft_refused_total{reason="damaged"}[1h]) > 0
        labels:
          severity: warning
        annotations:
          summary: "Damaged bytes from another broker reached {{ $labels.instance }}."

      - alert: FlotillaStrangersOnRaftPort
        expr: increase(flotilla_raft_refused_total{reason=~"wrong_certificate|other_realm|wrong_name"}[15m]) > 0
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "The Raft port of {{ $labels.instance }} refused somebody: {{ $labels.reason }}."

      - alert: FlotillaBackupOld
        expr: min(flotilla_backup_age_seconds) > 15 * 60
        labels:
          severity: warning
        annotations:
          summary: "The newest complete restore point is more than 15 minutes old."

      - alert: FlotillaMirrorPartitionStopped
        expr: max by (topic) (flotilla_mirror_stopped_partitions) > 0
        for: 2m
        labels:
          severity: warning
        annotations:
          summary: "The mirror cannot follow {{ $value }} partitions of topic {{ $labels.topic }}."

      - alert: FlotillaMirrorNotRunning
        expr: max(flotilla_mirror_topics{state="not_running"}) > 0
        for: 2m
        labels:
          severity: warning
        annotations:
          summary: "The mirror of {{ $value }} topics has not reported for more than 2 minutes."

      - alert: FlotillaMirrorLag
        expr: >-
          max by (topic) (flotilla_mirror_lag_seconds) > 300
          and (max by (topic) (flotilla_mirror_catching_up) == 0
            or max by (topic) (delta(flotilla_mirror_lag_records[10m])) >= 0)
          and max by (topic) (flotilla_mirror_stopped_partitions) == 0
          and max by (topic) (flotilla_mirror_report_age_seconds) <= 30
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: "Mirror topic {{ $labels.topic }} is more than five minutes behind its source."

      - alert: FlotillaCertificateEndsSoon
        expr: flotilla_certificate_end_timestamp_seconds - time() < 14 * 24 * 3600
        labels:
          severity: warning
        annotations:
          summary: "A certificate that {{ $labels.instance }} uses ends within 14 days."

      - alert: FlotillaCertificateFilesBad
        expr: flotilla_certificate_files_bad > 0
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "Broker {{ $labels.instance }} cannot use its certificate files, and would not start again."
