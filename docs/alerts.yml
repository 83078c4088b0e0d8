# Prometheus alert rules for a cluster scraped as the job "ottla"; see monitoring.md.
groups:
  - name: ottla
    rules:
      - alert: OttlaNodeDown
        expr: up{job="ottla"} == 0
        for: 1m
        labels: {severity: critical}
        annotations: {summary: '{{ $labels.instance }} does not answer scrapes'}
      - alert: OttlaNoSingleController
        expr: sum by (job) (kafka_controller_kafkacontroller_activecontrollercount) != 1
        for: 1m
        labels: {severity: critical}
        annotations: {summary: 'The cluster has {{ $value }} controllers'}
      - alert: OttlaOfflinePartitions
        expr: kafka_controller_kafkacontroller_offlinepartitionscount > 0
        for: 1m
        labels: {severity: critical}
        annotations: {summary: '{{ $value }} partitions have no leader'}
      - alert: OttlaUnderMinIsr
        expr: kafka_server_replicamanager_underminisrpartitioncount > 0
        for: 1m
        labels: {severity: critical}
        annotations: {summary: '{{ $value }} partitions refuse writes with acks=all'}
      - alert: OttlaUncleanElection
        expr: increase(kafka_controller_controllerstats_uncleanleaderelections_total[10m]) > 0
        labels: {severity: critical}
        annotations: {summary: 'An unclean election may have lost records'}
      - alert: OttlaOfflineLogDirectory
        expr: kafka_log_logmanager_offlinelogdirectorycount > 0
        labels: {severity: critical}
        annotations: {summary: 'A log directory of {{ $labels.instance }} failed'}
      - alert: OttlaStalledDirectory
        expr: ottla_warnings{kind="stalled_directory"} > 0
        labels: {severity: critical}
        annotations: {summary: 'A disk of {{ $labels.instance }} does not answer'}
      - alert: OttlaNoController
        expr: ottla_warnings{kind="no_controller"} > 0
        for: 1m
        labels: {severity: critical}
        annotations: {summary: '{{ $labels.instance }} hears no controller'}
      - alert: OttlaOfflineReplica
        expr: ottla_warnings{kind="offline_replica"} > 0
        for: 2m
        labels: {severity: critical}
        annotations: {summary: '{{ $value }} replicas of {{ $labels.instance }} cannot use their logs'}
      - alert: OttlaDamagedReplica
        expr: ottla_warnings{kind="damaged_replica"} > 0
        for: 2m
        labels: {severity: critical}
        annotations: {summary: '{{ $value }} replicas of {{ $labels.instance }} are damaged and not repaired'}
      - alert: OttlaCutRecords
        expr: ottla_warnings{kind="cut_records"} > 0
        labels: {severity: warning}
        annotations: {summary: '{{ $labels.instance }} keeps committed records that a replica has cut'}
      - alert: OttlaBrokenLink
        expr: ottla_warnings{kind="broken_link"} > 0
        for: 2m
        labels: {severity: warning}
        annotations: {summary: '{{ $labels.instance }} cannot reach {{ $value }} nodes that the others reach'}
      - alert: OttlaWrongClock
        expr: ottla_warnings{kind="clock"} > 0
        for: 5m
        labels: {severity: warning}
        annotations: {summary: 'The clock of {{ $labels.instance }} is over a minute from that of most nodes'}
      - alert: OttlaFlushFailing
        expr: ottla_warnings{kind="flush"} > 0
        for: 2m
        labels: {severity: critical}
        annotations: {summary: '{{ $labels.instance }} cannot flush logs or checkpoints to disk'}
      - alert: OttlaTooFewVoters
        expr: max by (job) (ottla_warnings{kind="too_few_voters"}) > 0
        for: 10m
        labels: {severity: warning}
        annotations: {summary: 'The metadata journal lacks voters'}
      - alert: OttlaStalledFollower
        expr: ottla_warnings{kind="stalled_follower"} > 0
        for: 5m
        labels: {severity: warning}
        annotations: {summary: '{{ $value }} followers on {{ $labels.instance }} cannot fetch'}
      - alert: OttlaStalledQueue
        expr: ottla_warnings{kind="stalled_queue"} > 0
        for: 2m
        labels: {severity: critical}
        annotations: {summary: '{{ $value }} partitions of share groups on {{ $labels.instance }} stand still; ottla cluster health says why'}
      - alert: OttlaUnreadyStreamsGroup
        expr: ottla_warnings{kind="unready_streams_group"} > 0
        for: 2m
        labels: {severity: warning}
        annotations: {summary: '{{ $value }} streams groups on {{ $labels.instance }} get no tasks; ottla cluster health says why'}
      - alert: OttlaMemoryShareFull
        expr: ottla_warnings{kind="memory"} > 0
        for: 2m
        labels: {severity: warning}
        annotations: {summary: 'groups or producers nearly fill their share of the heap on {{ $labels.instance }}; ottla cluster health says whose'}
      - alert: OttlaRetentionFailing
        expr: ottla_warnings{kind="retention"} > 0
        for: 15m
        labels: {severity: warning}
        annotations: {summary: '{{ $labels.instance }} cannot delete old data'}
      - alert: OttlaCompactionFailing
        expr: ottla_warnings{kind="compaction"} > 0
        for: 15m
        labels: {severity: warning}
        annotations: {summary: 'Compaction fails or stands still on {{ $labels.instance }}'}
      - alert: OttlaConnectorStalled
        expr: ottla_connect_stalled_seconds > 0
        for: 2m
        labels: {severity: warning}
        annotations: {summary: 'Connector {{ $labels.connector }} has made no progress for {{ $value }} s; its status says why'}
      - alert: OttlaMirrorStalled
        expr: ottla_mirror_stalled_seconds > 0
        for: 2m
        labels: {severity: warning}
        annotations: {summary: 'The copy from {{ $labels.link }}{{ $labels.source }} has made no progress for {{ $value }} s; its status says why'}
      - alert: OttlaUnderReplicated
        expr: kafka_server_replicamanager_underreplicatedpartitions > 0
        for: 10m
        labels: {severity: warning}
        annotations: {summary: '{{ $value }} partitions have replicas out of sync'}
      - alert: OttlaTieredStorageFailing
        expr: ottla_warnings{kind="tiered_storage"} > 0
        for: 5m
        labels: {severity: warning}
        annotations: {summary: 'Tiered storage fails on {{ $labels.instance }}; ottla cluster health says why'}
      - alert: OttlaTierLag
        expr: ottla_tier_lag_seconds > 1800
        for: 5m
        labels: {severity: warning}
        annotations: {summary: 'A segment on {{ $labels.instance }} has waited {{ $value }} s for its copy to the store'}
      - alert: OttlaTierNeedsRepair
        expr: ottla_tier_blocked_partitions{reason=~"ahead|damaged"} > 0
        for: 2m
        labels: {severity: critical}
        annotations: {summary: '{{ $value }} partitions on {{ $labels.instance }} cannot copy ({{ $labels.reason }}); ottla tier status says what to do'}
      - alert: OttlaConsumerLag
        expr: sum by (job, consumergroup, topic) (kafka_consumergroup_lag) > 10000
        for: 15m
        labels: {severity: warning}
        annotations: {summary: '{{ $labels.consumergroup }} is {{ $value }} records behind in {{ $labels.topic }}'}
      - alert: OttlaBalancerStuck
        expr: ottla_balance_unmet{goal=~"drain|racks|disk"} > 0
        for: 30m
        labels: {severity: warning}
        annotations: {summary: 'The balancer cannot meet its goal {{ $labels.goal }}; ottla cluster balance says why'}
      - alert: OttlaCertificateExpires
        expr: ottla_certificate_expiry_timestamp_seconds{role="presented"} - time() < 14 * 86400
        for: 15m
        labels: {severity: warning}
        annotations: {summary: '{{ $labels.subject }} ({{ $labels.use }}) on {{ $labels.instance }} expires within 14 days'}
      - alert: OttlaAuthorityExpires
        expr: max by (job, instance, use, subject) (ottla_certificate_expiry_timestamp_seconds{role="trusted",use!~"link .*"}) - time() < 30 * 86400
        for: 15m
        labels: {severity: warning}
        annotations: {summary: 'The trusted {{ $labels.subject }} ({{ $labels.use }}) on {{ $labels.instance }} expires within 30 days'}
      # A link may trust a bundle of public authorities, of which some have always expired.
      - alert: OttlaLinkAuthorityExpires
        expr: max by (job, instance, use) (ottla_certificate_expiry_timestamp_seconds{role="trusted",use=~"link .*"}) - time() < 30 * 86400
        for: 15m
        labels: {severity: warning}
        annotations: {summary: 'The last authority of {{ $labels.use }} on {{ $labels.instance }} expires within 30 days'}
      - alert: OttlaOpenFiles
        expr: process_open_fds{job="ottla"} / process_max_fds > 0.8
        for: 5m
        labels: {severity: warning}
        annotations: {summary: '{{ $labels.instance }} is near its limit of open files'}
      - alert: OttlaMetricsOmitted
        expr: ottla_metrics_omitted > 0
        for: 15m
        labels: {severity: warning}
        annotations: {summary: '{{ $value }} {{ $labels.kind }} have no series'}
