# Prometheus alert rules for a cluster scraped as the job "ottla"; see docs/monitoring.md.
groups:
  - name: ottla
    rules:
      - alert: OttlaNodeDown
        expr: up{job="ottla"} == 0
        for: 1m
        labels: {severity: critical}
        annotations: {summary: '{{ $labels.instance }} does not answer scrapes'}
      - alert: OttlaNoNodes
        expr: absent(up{job="ottla"})
        for: 1m
        labels: {severity: critical}
        annotations: {summary: 'Prometheus finds no node of {{ $labels.job }} to scrape'}
      - alert: OttlaFencedBrokers
        expr: kafka_controller_kafkacontroller_fencedbrokercount{job="ottla"} > 0
        for: 5m
        labels: {severity: critical}
        annotations: {summary: '{{ $value }} registered brokers are down or fenced; ottla cluster describe names them'}
      - alert: OttlaNoSingleController
        expr: sum by (job) (kafka_controller_kafkacontroller_activecontrollercount{job="ottla"}) != 1
        for: 1m
        labels: {severity: critical}
        annotations: {summary: 'The cluster has {{ $value }} controllers'}
      - alert: OttlaOfflinePartitions
        expr: kafka_controller_kafkacontroller_offlinepartitionscount{job="ottla"} > 0
        for: 1m
        labels: {severity: critical}
        annotations: {summary: '{{ $value }} partitions have no leader'}
      - alert: OttlaUnderMinIsr
        expr: kafka_server_replicamanager_underminisrpartitioncount{job="ottla"} > 0
        for: 1m
        labels: {severity: critical}
        annotations: {summary: '{{ $value }} partitions refuse writes with acks=all'}
      - alert: OttlaUncleanElection
        expr: increase(kafka_controller_controllerstats_uncleanleaderelections_total{job="ottla"}[10m]) > 0
        labels: {severity: critical}
        annotations: {summary: 'An unclean election may have lost records'}
      - alert: OttlaOfflineLogDirectory
        expr: kafka_log_logmanager_offlinelogdirectorycount{job="ottla"} > 0
        labels: {severity: critical}
        annotations: {summary: 'A log directory of {{ $labels.instance }} failed'}
      - alert: OttlaDiskFull
        expr: ottla_warnings{job="ottla",kind="full_disk"} > 0
        for: 1m
        labels: {severity: critical}
        annotations: {summary: 'A disk of {{ $labels.instance }} is full and refuses records'}
      # Tiered topics keep a disk at 75 %, and the balancer acts at 80 %.
      - alert: OttlaDiskFillsUp
        expr: |
          ottla_disk_free_bytes{job="ottla"} / ottla_disk_size_bytes{job="ottla"} < 0.15
          or (ottla_disk_free_bytes{job="ottla"} / ottla_disk_size_bytes{job="ottla"} < 0.5 and predict_linear(ottla_disk_free_bytes{job="ottla"}[15m], 4 * 3600) < 0)
        for: 2m
        labels: {severity: warning}
        annotations: {summary: '{{ $labels.logdirectory }} on {{ $labels.instance }} has {{ $value | humanizePercentage }} free; add space or shorten the retention'}
      - alert: OttlaDiskAlmostFull
        expr: |
          ottla_disk_free_bytes{job="ottla"} / ottla_disk_size_bytes{job="ottla"} < 0.1
          or (ottla_disk_free_bytes{job="ottla"} / ottla_disk_size_bytes{job="ottla"} < 0.2 and predict_linear(ottla_disk_free_bytes{job="ottla"}[5m], 1800) < 0)
        labels: {severity: critical}
        annotations: {summary: '{{ $labels.logdirectory }} on {{ $labels.instance }} has {{ $value | humanizePercentage }} free and will soon refuse writes'}
      - alert: OttlaStalledDirectory
        expr: ottla_warnings{job="ottla",kind="stalled_directory"} > 0
        labels: {severity: critical}
        annotations: {summary: 'A disk of {{ $labels.instance }} does not answer'}
      - alert: OttlaNoController
        expr: ottla_warnings{job="ottla",kind="no_controller"} > 0
        for: 1m
        labels: {severity: critical}
        annotations: {summary: '{{ $labels.instance }} hears no controller'}
      - alert: OttlaOfflineReplica
        expr: ottla_warnings{job="ottla",kind="offline_replica"} > 0
        for: 2m
        labels: {severity: critical}
        annotations: {summary: '{{ $value }} replicas of {{ $labels.instance }} cannot use their logs'}
      - alert: OttlaDamagedReplica
        expr: ottla_warnings{job="ottla",kind="damaged_replica"} > 0
        for: 2m
        labels: {severity: critical}
        annotations: {summary: '{{ $value }} replicas of {{ $labels.instance }} are damaged and not repaired'}
      - alert: OttlaCutRecords
        expr: ottla_warnings{job="ottla",kind="cut_records"} > 0
        labels: {severity: warning}
        annotations: {summary: '{{ $labels.instance }} keeps committed records that a replica has cut'}
      - alert: OttlaBrokenLink
        expr: ottla_warnings{job="ottla",kind="broken_link"} > 0
        for: 2m
        labels: {severity: warning}
        annotations: {summary: '{{ $labels.instance }} cannot reach {{ $value }} nodes that the others reach'}
      - alert: OttlaWrongClock
        expr: ottla_warnings{job="ottla",kind="clock"} > 0
        for: 5m
        labels: {severity: warning}
        annotations: {summary: 'The clock of {{ $labels.instance }} is over a minute from that of most nodes'}
      - alert: OttlaFlushFailing
        expr: ottla_warnings{job="ottla",kind="flush"} > 0
        for: 2m
        labels: {severity: critical}
        annotations: {summary: '{{ $labels.instance }} cannot flush logs or checkpoints to disk'}
      - alert: OttlaSlowFsync
        expr: ottla_warnings{job="ottla",kind="slow_fsync"} > 0
        for: 10m
        labels: {severity: warning}
        annotations: {summary: 'The fsyncs of {{ $labels.instance }} are slow, and every write waits for one'}
      - alert: OttlaTooFewVoters
        expr: max by (job) (ottla_warnings{job="ottla",kind="too_few_voters"}) > 0
        for: 10m
        labels: {severity: warning}
        annotations: {summary: 'The metadata journal lacks voters'}
      - alert: OttlaPlacement
        expr: max by (job) (ottla_warnings{job="ottla",kind="placement"}) > 0
        for: 15m
        labels: {severity: warning}
        annotations: {summary: 'Replicas or voters are not where they should be; ottla cluster health says why'}
      - alert: OttlaStalledFollower
        expr: ottla_warnings{job="ottla",kind="stalled_follower"} > 0
        for: 5m
        labels: {severity: warning}
        annotations: {summary: '{{ $value }} followers on {{ $labels.instance }} cannot fetch'}
      - alert: OttlaStalledQueue
        expr: ottla_warnings{job="ottla",kind="stalled_queue"} > 0
        for: 2m
        labels: {severity: critical}
        annotations: {summary: '{{ $value }} partitions of share groups on {{ $labels.instance }} stand still; ottla cluster health says why'}
      - alert: OttlaDroppedJobs
        expr: sum by (job, consumergroup, topic, cause) (increase(ottla_queue_jobs_dropped_total{job="ottla"}[10m])) > 0
        labels: {severity: warning}
        annotations: {summary: 'The share group {{ $labels.consumergroup }} has dropped jobs of {{ $labels.topic }}: {{ $labels.cause }}'}
      - alert: OttlaDeadLetters
        expr: sum by (job, consumergroup, topic) (ottla_queue_dead_letters{job="ottla"}) > 0
        for: 10m
        labels: {severity: warning}
        annotations: {summary: 'The share group {{ $labels.consumergroup }} has {{ $value }} open dead letters of {{ $labels.topic }}; ottla group redrive lists them'}
      # A group with members counts too while it holds, delays and finishes no job of the topic.
      - alert: OttlaQueueWithoutWorkers
        expr: |
          max by (job, consumergroup, topic) (ottla_queue_jobs_oldest_age_seconds{job="ottla"}) > 900
          and on (job, consumergroup, topic) ottla_queue_jobs_waiting{job="ottla"} > 0
          unless on (job, consumergroup, topic) (
            max_over_time(ottla_queue_jobs_held{job="ottla"}[5m]) + max_over_time(ottla_queue_jobs_delayed{job="ottla"}[5m])
              + changes(kafka_consumergroup_current_offset{job="ottla"}[5m]) > 0
            and on (job, consumergroup) kafka_consumergroup_members{job="ottla"} > 0)
        for: 2m
        labels: {severity: critical}
        annotations: {summary: 'No worker of {{ $labels.consumergroup }} takes the jobs of {{ $labels.topic }}; the oldest has waited {{ $value | humanizeDuration }}'}
      - alert: OttlaUnreadyStreamsGroup
        expr: ottla_warnings{job="ottla",kind="unready_streams_group"} > 0
        for: 2m
        labels: {severity: warning}
        annotations: {summary: '{{ $value }} streams groups on {{ $labels.instance }} get no tasks; ottla cluster health says why'}
      - alert: OttlaMemoryShareFull
        expr: ottla_warnings{job="ottla",kind="memory"} > 0
        for: 2m
        labels: {severity: warning}
        annotations: {summary: 'the heap of {{ $labels.instance }} is nearly short; ottla cluster health says who holds most'}
      - alert: OttlaManyProducers
        expr: kafka_server_replicamanager_produceridcount{job="ottla"} > 1000000
        for: 15m
        labels: {severity: warning}
        annotations: {summary: '{{ $labels.instance }} remembers {{ $value }} producers; look for a program that makes a new one for each record'}
      - alert: OttlaLateTransactions
        expr: kafka_server_replicamanager_partitionswithlatetransactionscount{job="ottla"} > 0
        for: 15m
        labels: {severity: warning}
        annotations: {summary: 'a transaction hangs in {{ $value }} partitions of {{ $labels.instance }}; ottla transaction finds and aborts it'}
      - alert: OttlaStableOffsetStalled
        expr: kafka_cluster_partition_laststableoffsetlag{job="ottla"} > 0 and resets(kafka_cluster_partition_laststableoffsetlag{job="ottla"}[30m]) == 0 and delta(kafka_cluster_partition_laststableoffsetlag{job="ottla"}[30m]) > 0
        for: 30m
        labels: {severity: warning}
        annotations: {summary: 'an open transaction keeps readers with read_committed behind in {{ $labels.topic }}-{{ $labels.partition }}'}
      - alert: OttlaRetentionFailing
        expr: ottla_warnings{job="ottla",kind="retention"} > 0
        for: 15m
        labels: {severity: warning}
        annotations: {summary: '{{ $labels.instance }} cannot delete old data'}
      - alert: OttlaCompactionFailing
        expr: ottla_warnings{job="ottla",kind="compaction"} > 0
        for: 15m
        labels: {severity: warning}
        annotations: {summary: 'Compaction fails or stands still on {{ $labels.instance }}'}
      # Scheduled records have rules of their own. So have queues, unless a node omits series of groups.
      - alert: OttlaCriticalProblem
        expr: |
          max by (job, kind, name) (
            ottla_problems{job="ottla",severity="critical",kind!~"queue|schedule"}
            or ottla_problems{job="ottla",kind=~"queue"} and on (instance) ottla_metrics_omitted{job="ottla"} > 0
          )
        for: 2m
        labels: {severity: critical}
        annotations: {summary: '{{ $labels.kind }} {{ $labels.name }} does not work; ottla cluster health says why'}
      - alert: OttlaProblem
        expr: |
          max by (job, kind, name) (
            ottla_problems{job="ottla",severity="warning",kind!="dead_letters"}
            or ottla_problems{job="ottla",kind=~"dead_letters"} and on (instance) ottla_metrics_omitted{job="ottla"} > 0
          )
        for: 2m
        labels: {severity: warning}
        annotations: {summary: '{{ $labels.kind }} {{ $labels.name }} needs attention; ottla cluster health says why'}
      - alert: OttlaRecordsLeftBehind
        expr: ottla_mirror_left_behind_records{job="ottla"} > 0
        for: 2m
        labels: {severity: warning}
        annotations: {summary: 'The source of link {{ $labels.link }} has taken {{ $value }} offsets of {{ $labels.topic }} since the promote; stop its producers'}
      - alert: OttlaUnderReplicated
        expr: kafka_server_replicamanager_underreplicatedpartitions{job="ottla"} > 0
        for: 10m
        labels: {severity: warning}
        annotations: {summary: '{{ $value }} partitions have replicas out of sync'}
      - alert: OttlaTieredStorageFailing
        expr: ottla_warnings{job="ottla",kind="tiered_storage"} > 0
        for: 5m
        labels: {severity: warning}
        annotations: {summary: 'Tiered storage fails on {{ $labels.instance }}; ottla cluster health says why'}
      - alert: OttlaStoreBypassed
        expr: avg_over_time(ottla_warnings{job="ottla",kind="store_replication"}[10m]) > 0.5
        for: 5m
        labels: {severity: warning}
        annotations: {summary: '{{ $labels.instance }} replicates directly instead of through the store; ottla cluster health says why'}
      - alert: OttlaTierLag
        expr: ottla_tier_lag_seconds{job="ottla"} > 1800
        for: 5m
        labels: {severity: warning}
        annotations: {summary: 'A segment on {{ $labels.instance }} has waited {{ $value }} s for its copy to the store'}
      - alert: OttlaTierUnstored
        # Twice the default of ottla.tier.roll.ms.
        expr: ottla_tier_unstored_seconds{job="ottla"} > 7200
        for: 5m
        labels: {severity: warning}
        annotations: {summary: 'A loss of the cluster would cost records of the last {{ $value }} s on {{ $labels.instance }}; ottla tier status says why'}
      - alert: OttlaBackupLag
        # Six times the default of ottla.backup.interval.ms.
        expr: ottla_backup_lag_seconds{job="ottla"} > 3600
        for: 5m
        labels: {severity: warning}
        annotations: {summary: 'The backup lacks records of the last {{ $value }} s on {{ $labels.instance }}; ottla tier status says why'}
      - alert: OttlaUndeliverableRecords
        expr: ottla_scheduled_undeliverable_records{job="ottla"} > 0
        for: 2m
        labels: {severity: critical}
        annotations: {summary: '{{ $value }} scheduled records for {{ $labels.topic }} cannot be delivered; ottla scheduled list says why'}
      - alert: OttlaLateRecords
        expr: ottla_scheduled_late_seconds{job="ottla"} > 60
        for: 5m
        labels: {severity: critical}
        annotations: {summary: 'Scheduled records are {{ $value }} s late on {{ $labels.instance }}; see ottla cluster health'}
      - alert: OttlaTierNeedsRepair
        expr: ottla_tier_blocked_partitions{job="ottla",reason=~"ahead|damaged"} > 0
        for: 2m
        labels: {severity: critical}
        annotations: {summary: '{{ $value }} partitions on {{ $labels.instance }} cannot copy ({{ $labels.reason }}); ottla tier status says what to do'}
      - alert: OttlaConsumerLag
        expr: max by (job, consumergroup, topic) (kafka_consumergroup_lag_sum{job="ottla"}) > 10000
        for: 15m
        labels: {severity: warning}
        annotations: {summary: '{{ $labels.consumergroup }} is {{ $value }} records behind in {{ $labels.topic }}'}
      - alert: OttlaBalancerStuck
        expr: ottla_balance_unmet{job="ottla",goal=~"drain|racks|disk"} > 0
        for: 30m
        labels: {severity: warning}
        annotations: {summary: 'The balancer cannot meet its goal {{ $labels.goal }}; ottla cluster balance says why'}
      - alert: OttlaCertificateExpires
        expr: ottla_certificate_expiry_timestamp_seconds{job="ottla",role="presented"} - time() < 14 * 86400
        for: 15m
        labels: {severity: warning}
        annotations: {summary: '{{ $labels.subject }} ({{ $labels.use }}) on {{ $labels.instance }} expires within 14 days'}
      - alert: OttlaAuthorityExpires
        expr: max by (job, instance, use, subject) (ottla_certificate_expiry_timestamp_seconds{job="ottla",role="trusted",use!~"link .*"}) - time() < 30 * 86400
        for: 15m
        labels: {severity: warning}
        annotations: {summary: 'The trusted {{ $labels.subject }} ({{ $labels.use }}) on {{ $labels.instance }} expires within 30 days'}
      # A link may trust a bundle of public authorities, of which some have always expired.
      - alert: OttlaLinkAuthorityExpires
        expr: max by (job, instance, use) (ottla_certificate_expiry_timestamp_seconds{job="ottla",role="trusted",use=~"link .*"}) - time() < 30 * 86400
        for: 15m
        labels: {severity: warning}
        annotations: {summary: 'The last authority of {{ $labels.use }} on {{ $labels.instance }} expires within 30 days'}
      - alert: OttlaOpenFiles
        expr: process_open_fds{job="ottla"} / process_max_fds{job="ottla"} > 0.8
        for: 5m
        labels: {severity: warning}
        annotations: {summary: '{{ $labels.instance }} is near its limit of open files'}
      - alert: OttlaMetricsOmitted
        expr: ottla_metrics_omitted{job="ottla"} > 0
        for: 15m
        labels: {severity: warning}
        annotations: {summary: '{{ $value }} {{ $labels.kind }} have no series; raise ottla.metrics.max.*'}
