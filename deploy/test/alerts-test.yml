# These cases are for `promtool test rules`, which cli-smoke runs. Time begins at 0 in each.
rule_files: [../monitoring/alerts.yml]
evaluation_interval: 1m

tests:
  - name: a certificate alerts from 14 days before its end
    interval: 1m
    input_series:
      - series: flotilla_certificate_end_timestamp_seconds{instance="broker-1"}
        values: 1211400+0x60 # 14 days and 30 minutes
    alert_rule_test:
      - {alertname: FlotillaCertificateEndsSoon, eval_time: 29m, exp_alerts: []}
      - alertname: FlotillaCertificateEndsSoon
        eval_time: 31m
        exp_alerts:
          - exp_labels: {severity: warning, instance: broker-1}
            exp_annotations: {summary: A certificate that broker-1 uses ends within 14 days.}

  - name: bad files alert if they stay, and not while a renewal is half copied
    interval: 1m
    input_series:
      - series: flotilla_certificate_files_bad{instance="broker-1"}
        values: 0 1 1 0 0 0 0 0
      - series: flotilla_certificate_files_bad{instance="broker-2"}
        values: 0 1 1 1 1 1 1 1
    alert_rule_test:
      - {alertname: FlotillaCertificateFilesBad, eval_time: 2m, exp_alerts: []}
      - alertname: FlotillaCertificateFilesBad
        eval_time: 7m
        exp_alerts:
          - exp_labels: {severity: warning, instance: broker-2}
            exp_annotations: {summary: "Broker broker-2 cannot use its certificate files, and would not start again."}

  - name: a stalled disk is critical, and a slow one is a warning
    interval: 1m
    input_series:
      - series: flotilla_alarm{instance="broker-1",kind="disk_stalled"}
        values: 0 1+0x7
      - series: flotilla_alarm{instance="broker-2",kind="disk_slow"}
        values: 0 1+0x7
    alert_rule_test:
      - {alertname: FlotillaBrokerCannotServe, eval_time: 1m, exp_alerts: []}
      - alertname: FlotillaBrokerCannotServe
        eval_time: 7m
        exp_alerts:
          - exp_labels: {severity: critical, instance: broker-1, kind: disk_stalled}
            exp_annotations: {summary: Broker broker-1 has reported disk_stalled for a minute.}
      - alertname: FlotillaBrokerDegraded
        eval_time: 7m
        exp_alerts:
          - exp_labels: {severity: warning, instance: broker-2, kind: disk_slow}
            exp_annotations: {summary: Broker broker-2 has reported disk_slow for 5 minutes.}

  - name: offline partitions alert after a minute, and an election does not
    interval: 1m
    input_series:
      - series: flotilla_partitions_offline{instance="broker-1"}
        values: 0 1 0 2 2 2
    alert_rule_test:
      - {alertname: FlotillaPartitionsOffline, eval_time: 2m, exp_alerts: []}
      - alertname: FlotillaPartitionsOffline
        eval_time: 5m
        exp_alerts:
          - exp_labels: {severity: critical, instance: broker-1}
            exp_annotations: {summary: 2 partitions of the cluster have had no leader for a minute.}

  - name: a transaction alerts once it has been open for five minutes, and many short ones do not
    interval: 1m
    input_series:
      - series: flotilla_open_transaction_age_seconds{instance="broker-1"}
        values: 0+60x7
      - series: flotilla_open_transaction_age_seconds{instance="broker-2"}
        values: 50x7
    alert_rule_test:
      - {alertname: FlotillaTransactionOpenTooLong, eval_time: 5m, exp_alerts: []}
      - alertname: FlotillaTransactionOpenTooLong
        eval_time: 6m
        exp_alerts:
          - exp_labels: {severity: warning, instance: broker-1}
            exp_annotations: {summary: A transaction holds back the consumers of a partition that broker-1 leads.}

  - name: lag alerts if it lasts, also across a change of the coordinator
    interval: 1m
    input_series:
      - series: flotilla_group_lag_seconds{instance="broker-1", group="billing", topic="orders"}
        values: 700x5 stale
      - series: flotilla_group_lag_seconds{instance="broker-2", group="billing", topic="orders"}
        values: _x6 1000x9
      - series: flotilla_group_lag_seconds{instance="broker-2", group="nightly", topic="orders"}
        values: 80000x5 0x9
    alert_rule_test:
      - {alertname: FlotillaConsumerLag, eval_time: 9m, exp_alerts: []}
      - alertname: FlotillaConsumerLag
        eval_time: 11m
        exp_alerts:
          - exp_labels: {severity: warning, group: billing, topic: orders}
            exp_annotations: {summary: Group billing is more than ten minutes behind in topic orders.}

  - name: a history conflict alerts for an hour, even if it precedes the first scrape
    interval: 1m
    input_series:
      - series: flotilla_raft_history_conflicts_total{instance="broker-1"}
        values: 0x70
      - series: flotilla_raft_history_conflicts_total{instance="broker-3"}
        values: 2x70
    alert_rule_test:
      - alertname: FlotillaHistoryConflict
        eval_time: 5m
        exp_alerts:
          - exp_labels: {severity: warning, instance: broker-3}
            exp_annotations: {summary: "A replica on broker-3 conflicted with its leader, as after a restore from snapshots."}
      - {alertname: FlotillaHistoryConflict, eval_time: 65m, exp_alerts: []}

  - name: a stopped partition alerts once for all brokers, unless it resumes by itself
    interval: 1m
    input_series:
      - series: flotilla_mirror_stopped_partitions{instance="broker-1", topic="orders"}
        values: 0 2x5
      - series: flotilla_mirror_stopped_partitions{instance="broker-2", topic="orders"}
        values: 0 2x5
      - series: flotilla_mirror_stopped_partitions{instance="broker-1", topic="audit"}
        values: 0 1 1 0x3
    alert_rule_test:
      - {alertname: FlotillaMirrorPartitionStopped, eval_time: 2m, exp_alerts: []}
      - alertname: FlotillaMirrorPartitionStopped
        eval_time: 3m
        exp_alerts:
          - exp_labels: {severity: warning, topic: orders}
            exp_annotations: {summary: The mirror cannot follow 2 partitions of topic orders.}

  - name: a mirror that has ended alerts once for all topics, also while a broker restarts, and its own restart does not
    interval: 1m
    input_series:
      - series: flotilla_mirror_topics{instance="broker-1", state="not_running"}
        values: 0 40 0 40x4
      - series: flotilla_mirror_topics{instance="broker-2", state="not_running"}
        values: 0 40 0 40 stale 0 40 40
      - series: flotilla_mirror_topics{instance="broker-1", state="following"}
        values: 45 5 45 5x4
    alert_rule_test:
      - {alertname: FlotillaMirrorNotRunning, eval_time: 4m, exp_alerts: []}
      - alertname: FlotillaMirrorNotRunning
        eval_time: 5m
        exp_alerts:
          - exp_labels: {severity: warning}
            exp_annotations: {summary: The mirror of 40 topics has not reported for more than 2 minutes.}

  - name: a mirror's lag alerts if it lasts, but not during a first copy that advances, or if another alert explains it
    interval: 1m
    input_series:
      - series: flotilla_mirror_lag_seconds{instance="broker-1", topic="orders"}
        values: 400x12
      - series: flotilla_mirror_catching_up{instance="broker-1", topic="orders"}
        values: 0x12
      - series: flotilla_mirror_stopped_partitions{instance="broker-1", topic="orders"}
        values: 0x12
      - series: flotilla_mirror_report_age_seconds{instance="broker-1", topic="orders"}
        values: 1x12
      - series: flotilla_mirror_lag_seconds{instance="broker-1", topic="burst"}
        values: 400x5 1x6
      - series: flotilla_mirror_catching_up{instance="broker-1", topic="burst"}
        values: 0x12
      - series: flotilla_mirror_stopped_partitions{instance="broker-1", topic="burst"}
        values: 0x12
      - series: flotilla_mirror_report_age_seconds{instance="broker-1", topic="burst"}
        values: 1x12
      - series: flotilla_mirror_lag_seconds{instance="broker-1", topic="first-copy"}
        values: 400+60x12
      - series: flotilla_mirror_catching_up{instance="broker-1", topic="first-copy"}
        values: 1x12
      - series: flotilla_mirror_stopped_partitions{instance="broker-1", topic="first-copy"}
        values: 0x12
      - series: flotilla_mirror_report_age_seconds{instance="broker-1", topic="first-copy"}
        values: 1x12
      - series: flotilla_mirror_lag_records{instance="broker-1", topic="first-copy"}
        values: 9000-100x12
      - series: flotilla_mirror_lag_seconds{instance="broker-1", topic="outpaced"}
        values: 400+60x12
      - series: flotilla_mirror_catching_up{instance="broker-1", topic="outpaced"}
        values: 1x12
      - series: flotilla_mirror_stopped_partitions{instance="broker-1", topic="outpaced"}
        values: 0x12
      - series: flotilla_mirror_report_age_seconds{instance="broker-1", topic="outpaced"}
        values: 1x12
      - series: flotilla_mirror_lag_records{instance="broker-1", topic="outpaced"}
        values: 9000+100x12
      - series: flotilla_mirror_lag_seconds{instance="broker-1", topic="stopped"}
        values: 400+60x12
      - series: flotilla_mirror_catching_up{instance="broker-1", topic="stopped"}
        values: 0x12
      - series: flotilla_mirror_stopped_partitions{instance="broker-1", topic="stopped"}
        values: 1x12
      - series: flotilla_mirror_report_age_seconds{instance="broker-1", topic="stopped"}
        values: 1x12
      - series: flotilla_mirror_lag_seconds{instance="broker-1", topic="unreported"}
        values: 400+60x12
      - series: flotilla_mirror_catching_up{instance="broker-1", topic="unreported"}
        values: 0x12
      - series: flotilla_mirror_stopped_partitions{instance="broker-1", topic="unreported"}
        values: 0x12
      - series: flotilla_mirror_report_age_seconds{instance="broker-1", topic="unreported"}
        values: 400+60x12
    alert_rule_test:
      - {alertname: FlotillaMirrorLag, eval_time: 9m, exp_alerts: []}
      - alertname: FlotillaMirrorLag
        eval_time: 11m
        exp_alerts:
          - exp_labels: {severity: warning, topic: orders}
            exp_annotations: {summary: Mirror topic orders is more than five minutes behind its source.}
          - exp_labels: {severity: warning, topic: outpaced}
            exp_annotations: {summary: Mirror topic outpaced is more than five minutes behind its source.}
