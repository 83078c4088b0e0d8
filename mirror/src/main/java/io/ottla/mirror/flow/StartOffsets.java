package io.ottla.mirror.flow;

import static io.ottla.clients.KafkaResults.result;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import io.ottla.clients.TopicState;
import java.util.HashMap;
import java.util.Map;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;

/** Finds where a stream starts, from the progress records on the target and the logs of the source. */
final class StartOffsets {
    private StartOffsets() {}

    static Map<TopicPartition, OffsetAndMetadata> find(
            CopyPlan plan, Cluster source, Cluster target, TargetWriter writer) {
        FlowSettings settings = plan.flow().settings();
        Map<String, byte[]> stored = stored(settings, target);
        stored.values().forEach(value -> checkCluster(plan, value));
        boolean latest =
                "latest".equals(settings.client(settings.source, "consumer").get("auto.offset.reset"));
        var starts = source.offsets(plan.topicIds().keySet(), OffsetSpec.earliest());
        var ends = source.offsets(plan.topicIds().keySet(), OffsetSpec.latest());
        Map<TopicPartition, OffsetAndMetadata> offsets = new HashMap<>();
        plan.topicIds().forEach((partition, ids) -> {
            try {
                long start = result(requireNonNull(starts.get(partition)));
                long end = result(requireNonNull(ends.get(partition)));
                String key = Progress.key(settings.source, partition);
                byte[] value = stored.get(key);
                if (value != null) {
                    Progress.Resume resume = Progress.parse(value).resume(ids, start, end);
                    resume.warning()
                            .ifPresent(warning -> plan.flow().problems().report("offsets of " + partition, warning));
                    offsets.put(partition, new OffsetAndMetadata(resume.offset(), resume.epoch(), ""));
                } else if (latest) {
                    // Stored at once: a restart before the first commit must not skip to a later end.
                    writer.startAt(partition, end);
                    offsets.put(partition, new OffsetAndMetadata(end));
                } else {
                    offsets.put(partition, new OffsetAndMetadata(start));
                }
            } catch (KafkaException e) {
                plan.stopped().stop(partition, e);
            }
        });
        return offsets;
    }

    private static Map<String, byte[]> stored(FlowSettings settings, Cluster target) {
        Map<String, byte[]> stored = new HashMap<>();
        TopicState progress = target.reader(settings.progressTopic(), record -> {
            String key = record.key() == null ? "" : new String(record.key(), UTF_8);
            if (record.value() == null) {
                stored.remove(key);
            } else if (key.contains("\"cluster\":\"" + settings.source + "\"")) {
                stored.put(key, record.value());
            }
        });
        progress.readToEnd(target.admin());
        return stored;
    }

    private static void checkCluster(CopyPlan plan, byte[] value) {
        String copiedFrom;
        try {
            copiedFrom = Progress.parse(value).clusterId();
        } catch (KafkaException e) {
            return; // A damaged record stops only its own partition.
        }
        if (Progress.differ(copiedFrom, plan.sourceId())) {
            throw new KafkaException(
                    "cluster " + plan.sourceId() + " answers at the source's address, but the copies came from "
                            + copiedFrom + ": correct bootstrap.servers, or give the new cluster another alias");
        }
    }
}
