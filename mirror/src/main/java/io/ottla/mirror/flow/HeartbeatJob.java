package io.ottla.mirror.flow;

import static io.ottla.clients.KafkaResults.result;

import io.ottla.mirror.flow.offsets.MirrorRecords;
import io.ottla.mirror.flow.settings.FlowSettings;
import java.util.Map;
import org.apache.kafka.clients.producer.Producer;
import org.jspecify.annotations.Nullable;

/** Writes heartbeats to the target. */
final class HeartbeatJob extends FlowJob {
    private @Nullable Producer<byte[], byte[]> producer;

    HeartbeatJob(Flow flow) {
        super(flow, "heartbeats");
    }

    @Override
    void work() {
        if (!isDue("emit.heartbeats", 1)) {
            return;
        }
        String topic = flow.rules().policy.heartbeatsTopic();
        if (producer == null) {
            checkedSourceId();
            target.ensureCompacted(topic, 1, "heartbeats.topic");
            producer = target.producer(Map.of());
        }
        FlowSettings named = flow.rules().settings;
        result(producer.send(
                MirrorRecords.heartbeat(topic, named.sourceAlias, named.targetAlias, System.currentTimeMillis())));
    }
}
