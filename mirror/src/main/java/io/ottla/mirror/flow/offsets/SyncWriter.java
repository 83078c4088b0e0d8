package io.ottla.mirror.flow.offsets;

import io.ottla.mirror.job.Problems;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.common.TopicPartition;

/**
 * Writes offset syncs without waiting for them. A lost sync makes a group read records again, but never skip any.
 *
 * @param alias the cluster that holds the topic
 */
public record SyncWriter(Producer<byte[], byte[]> producer, String alias, String topic, Problems problems) {
    private static final String SUBJECT = "offset syncs";

    /** Stops at the first failure. While the topic is missing or denied, every send would block the copying. */
    public void write(Map<TopicPartition, OffsetHistory> runs, Function<TopicPartition, String> copyIds) {
        AtomicBoolean failed = new AtomicBoolean();
        for (var entry : runs.entrySet()) {
            for (OffsetSync sync : entry.getValue().syncs()) {
                if (failed.get()) {
                    return;
                }
                producer.send(
                        MirrorRecords.sync(topic, entry.getKey(), sync, copyIds.apply(entry.getKey())),
                        (written, error) -> {
                            if (error == null) {
                                problems.clear(SUBJECT);
                            } else {
                                failed.set(true);
                                problems.report(SUBJECT, reason(error));
                            }
                        });
            }
        }
    }

    private String reason(Exception error) {
        return "cannot write to " + topic + " in " + alias + " ("
                + error.getClass().getSimpleName()
                + "): check the topic and its ACLs, or change offset-syncs.topic.location";
    }
}
