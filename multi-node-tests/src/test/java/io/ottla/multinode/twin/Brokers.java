package io.ottla.multinode.twin;

import io.ottla.multinode.harness.NodeSettings;
import io.ottla.multinode.harness.OttlaProcess;
import io.ottla.multinode.harness.Peers;
import io.ottla.multinode.harness.Wire;
import io.ottla.multinode.kafka.ApacheKafka;
import java.io.File;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.apache.kafka.clients.admin.AlterConfigOp.OpType;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.message.IncrementalAlterConfigsRequestData;
import org.apache.kafka.common.message.IncrementalAlterConfigsResponseData;
import org.awaitility.Awaitility;

/** A process of Apache Kafka 4.4.0 and one of Ottla with the same settings, which many runs share. */
final class Brokers implements AutoCloseable {
    /** Background work looks for something to do often, but finds nothing until an operation changes a topic's settings. */
    private static final Map<String, String> SETTINGS = Map.ofEntries(
            Map.entry("auto.create.topics.enable", "false"),
            Map.entry("default.replication.factor", "1"),
            Map.entry("log.flush.interval.messages", String.valueOf(Long.MAX_VALUE)),
            Map.entry("log.initial.task.delay.ms", "0"),
            Map.entry("log.retention.check.interval.ms", "50"),
            Map.entry("log.cleaner.backoff.ms", "50"),
            Map.entry("log.cleaner.min.cleanable.ratio", "1.0"),
            Map.entry("log.cleaner.dedupe.buffer.size", "8388608"),
            Map.entry("log.segment.delete.delay.ms", "10000"),
            Map.entry("log.index.size.max.bytes", "1048576"),
            Map.entry("log.flush.offset.checkpoint.interval.ms", "1000"),
            Map.entry("offsets.retention.minutes", "10080"),
            Map.entry("offsets.topic.num.partitions", "3"),
            Map.entry("offsets.retention.check.interval.ms", "86400000"),
            Map.entry("producer.id.expiration.ms", String.valueOf(Integer.MAX_VALUE)),
            Map.entry("group.share.min.heartbeat.interval.ms", "500"),
            Map.entry("group.share.heartbeat.interval.ms", "500"),
            Map.entry("group.share.assignment.interval.ms", "0"),
            Map.entry("group.share.max.record.lock.duration.ms", "3600000"),
            Map.entry("group.share.record.lock.duration.ms", "3600000"),
            Map.entry("group.consumer.heartbeat.interval.ms", "5000"),
            Map.entry("group.consumer.assignment.interval.ms", "0"),
            Map.entry("group.consumer.max.session.timeout.ms", "900000"),
            Map.entry("group.consumer.session.timeout.ms", "900000"));

    /** With these, Ottla does what Kafka does without a setting. */
    private static final Map<String, String> OTTLA_ALONE = Map.of(
            "ottla.retention.by", "timestamp",
            "ottla.group.share.auto.offset.reset", "latest",
            "ottla.group.share.isolation.level", "read_uncommitted",
            "ottla.group.share.backoff.ms", "0",
            "ottla.group.share.dead.letters.enable", "false");

    private static final Map<String, String> KAFKA_ALONE = Map.of(
            "controller.quorum.append.linger.ms", "0",
            "group.consumer.assignor.offload.enable", "false",
            "group.share.assignor.offload.enable", "false",
            "broker.heartbeat.interval.ms", "250",
            "log.flush.start.offset.checkpoint.interval.ms", "250");

    private final ApacheKafka.Node kafka;
    private final OttlaProcess ottla;
    private final Wire toKafka;
    private final Wire toOttla;

    private Brokers(ApacheKafka.Node kafka, OttlaProcess ottla) {
        this.kafka = kafka;
        this.ottla = ottla;
        this.toKafka = new Wire(kafka.bootstrap());
        this.toOttla = new Wire(ottla.bootstrap());
    }

    /**
     * Starts both.
     *
     * @param kafkaSession how long Kafka may stall before it fences itself; it also waits that long after {@code kill -9}
     */
    static Brokers start(Peers peers, Duration kafkaSession) {
        NodeSettings settings = NodeSettings.named("twin")
                .with("remote.log.storage.system.enable", "true")
                .with("ottla.tier.url", peers.folder("twin-store").toUri().toString())
                .with("ottla.tier.cache.bytes", "8388608")
                .with("remote.log.manager.task.interval.ms", "50")
                .with("remote.fetch.max.wait.ms", "20000")
                .with(OTTLA_ALONE);
        for (Map.Entry<String, String> setting : SETTINGS.entrySet()) {
            settings = settings.with(setting.getKey(), setting.getValue());
        }
        ApacheKafka.Node kafka = ApacheKafka.startNode(peers, "twin-kafka", usual -> {
            Map<String, String> all = new HashMap<>(usual);
            all.putAll(SETTINGS);
            all.putAll(KAFKA_ALONE);
            all.put("broker.session.timeout.ms", String.valueOf(kafkaSession.toMillis()));
            return all;
        });
        Brokers brokers = new Brokers(kafka, OttlaProcess.start(settings));
        brokers.twin().each(Brokers::setLeastInSyncReplicas);
        Witnesses.create(brokers.twin());
        return brokers;
    }

    /** Kafka stores this default for the cluster when it first starts, and then shows it as the source of the setting. */
    private static Response<IncrementalAlterConfigsResponseData> setLeastInSyncReplicas(Side side) {
        IncrementalAlterConfigsRequestData request = Requests.changeSetting("", OpType.SET, "min.insync.replicas", "1");
        request.resources().iterator().next().setResourceType(ConfigResource.Type.BROKER.id());
        return side.call(IncrementalAlterConfigsResponseData.class, 1, request);
    }

    /** Both brokers for a run that begins at this moment. */
    Twin twin() {
        return Twin.of(toKafka, toOttla);
    }

    /** Ends both, as a crash does or cleanly, and waits until both serve again. */
    void restart(boolean kill) {
        if (kill) {
            awaitCheckpointsOfLogStarts();
            ottla.kill9();
            kafka.process().kill9();
        } else {
            ottla.terminate();
            kafka.process().terminate();
        }
        toKafka.close();
        toOttla.close();
        ottla.relaunch();
        kafka.restart();
        ottla.awaitReady();
        Witnesses.awaitService(twin());
    }

    /** Both brokers acknowledge DeleteRecords before the new start is on disk. Waits for checkpoints that begin after this call. */
    private void awaitCheckpointsOfLogStarts() {
        for (Path data : List.of(kafka.data(), ottla.data().resolve("data"))) {
            File checkpoint = data.resolve("log-start-offset-checkpoint").toFile();
            for (int i = 0; i < 2; i++) {
                long writtenMs = checkpoint.lastModified();
                Awaitility.await(checkpoint.toString()).until(() -> checkpoint.lastModified() > writtenMs);
            }
        }
    }

    /** How many segments the longest of Ottla's logs has. */
    int mostSegments() {
        return mostSegments(ottla.data().toFile());
    }

    private static int mostSegments(File folder) {
        int own = 0;
        int below = 0;
        // A folder may be deleted while it is listed.
        for (File file : Objects.requireNonNullElse(folder.listFiles(), new File[0])) {
            if (file.getName().endsWith(".log")) {
                own++;
            } else if (file.isDirectory()) {
                below = Math.max(below, mostSegments(file));
            }
        }
        return Math.max(own, below);
    }

    /** Ends Ottla and deletes its folder, which otherwise stays as evidence. */
    void forget() {
        ottla.closeAndForget();
    }

    @Override
    public void close() {
        toKafka.close();
        toOttla.close();
        ottla.close();
    }
}
