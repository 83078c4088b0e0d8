package io.ottla.web.metrics;

import io.ottla.web.metrics.BrokerStats.Disks;
import io.ottla.web.metrics.BrokerStats.FsyncTotal;
import io.ottla.web.metrics.BrokerStats.Replicas;
import io.ottla.web.metrics.BrokerStats.Volume;
import io.prometheus.metrics.model.snapshots.Labels;
import java.util.HashMap;
import java.util.Map;

/** {@code kafka.server:type=ReplicaManager}, replication's traffic, and the log directories. */
record ReplicaFamilies(Replicas replicas, Disks disks) {
    private static final String MANAGER = "kafka_server_replicamanager_";
    private static final String TRAFFIC = "kafka_server_brokertopicmetrics_";
    private static final String DISK = "kafka_server_kafkaserver_linux_disk_";

    void gather(Families families) {
        Map<Labels, Volume> volumes = new HashMap<>();
        disks.volumes().forEach((path, volume) -> volumes.put(Labels.of("logdirectory", path), volume));
        Map<Labels, FsyncTotal> fsyncs = new HashMap<>();
        disks.volumes()
                .forEach((path, volume) -> volume.fsyncs()
                        .forEach((kind, total) -> fsyncs.put(Labels.of("logdirectory", path, "kind", kind), total)));
        families.gauge(MANAGER + "partitioncount", "Replicas on this node", replicas.hosted())
                .gauge(MANAGER + "leadercount", "Partitions led by this node", replicas.led())
                .gauge(
                        MANAGER + "underreplicatedpartitions",
                        "Led partitions with fewer in-sync replicas than assigned ones",
                        replicas.underReplicated())
                .gauge(
                        MANAGER + "underminisrpartitioncount",
                        "Led partitions with fewer in-sync replicas than min.insync.replicas",
                        replicas.underMinIsr())
                .gauge(
                        MANAGER + "atminisrpartitioncount",
                        "Led partitions with exactly min.insync.replicas in-sync replicas",
                        replicas.atMinIsr())
                .gauge(
                        MANAGER + "offlinereplicacount",
                        "Replicas of this node whose log or log directory failed",
                        replicas.offline())
                .gauge(MANAGER + "reassigningpartitions", "Led partitions that are being moved", replicas.reassigning())
                .gauge(MANAGER + "produceridcount", "Producers that the replicas remember", (double)
                        replicas.producers())
                .gauge(
                        MANAGER + "partitionswithlatetransactionscount",
                        "Led partitions with a transaction that hangs",
                        replicas.lateTransactions())
                .counter(MANAGER + "isrshrinks", "Followers dropped from an ISR", replicas.isrShrinks())
                .counter(MANAGER + "isrexpands", "Followers taken back into an ISR", replicas.isrExpands())
                .counter(TRAFFIC + "replicationbytesin", "Bytes fetched from other leaders", replicas.bytesIn())
                .counter(TRAFFIC + "replicationbytesout", "Bytes sent to followers", replicas.bytesOut())
                .counter("ottla_log_checked_bytes", "Bytes that checks for damage have read", replicas.checkedBytes())
                .counter(
                        "ottla_log_damage_found",
                        "Ranges of damaged records and wrong indexes that checks have found",
                        replicas.holesFound())
                .counter(
                        "ottla_log_repairs",
                        "Ranges of records that were repaired, and indexes that were rebuilt",
                        replicas.holesRepaired())
                .gauge(
                        "kafka_log_logmanager_offlinelogdirectorycount",
                        "Log directories that failed",
                        disks.offlineDirectories())
                .gauge("ottla_disk_size_bytes", "Size of a log directory's file system", volumes, Volume::sizeBytes)
                .gauge("ottla_disk_free_bytes", "Free space of a log directory", volumes, Volume::freeBytes)
                .counter("ottla_disk_fsyncs", "Fsyncs in a log directory", fsyncs, FsyncTotal::count)
                .counter("ottla_disk_fsync_seconds", "Time that those fsyncs took", fsyncs, FsyncTotal::seconds)
                .gauge(
                        "kafka_server_replicafetchermanager_maxlag",
                        "Most offsets that a follower on this node is behind its leader's high watermark",
                        Map.of(Labels.of("clientid", "Replica"), replicas),
                        Replicas::maxLag)
                .gaugeIfKnown(DISK + "read_bytes", "Bytes the process read from storage", disks.readBytes())
                .gaugeIfKnown(DISK + "write_bytes", "Bytes the process wrote to storage", disks.writtenBytes());
    }
}
