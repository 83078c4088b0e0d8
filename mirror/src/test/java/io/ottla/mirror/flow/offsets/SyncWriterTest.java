package io.ottla.mirror.flow.offsets;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.mirror.job.Problems;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import org.apache.kafka.clients.producer.Callback;
import org.apache.kafka.clients.producer.MockProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.junit.jupiter.api.Test;

class SyncWriterTest {
    private boolean topicExists;
    private int timeouts;

    private final MockProducer<byte[], byte[]> producer =
            new MockProducer<>(true, null, new ByteArraySerializer(), new ByteArraySerializer()) {
                @Override
                public synchronized Future<RecordMetadata> send(
                        ProducerRecord<byte[], byte[]> sync, Callback callback) {
                    if (topicExists) {
                        return super.send(sync, callback);
                    }
                    timeouts++;
                    Exception timeout = new TimeoutException("no metadata");
                    callback.onCompletion(null, timeout);
                    return CompletableFuture.failedFuture(timeout);
                }
            };

    @Test
    void aMissingTopicCostsOneTimeoutForEachTransaction() {
        Problems problems = new Problems("test");
        SyncWriter writer = new SyncWriter(producer, "east", "syncs", problems);
        OffsetHistory history = new OffsetHistory(8);
        history.add(new OffsetSync(0, 0, 1));
        history.add(new OffsetSync(5, 1, 1));
        var runs = Map.of(new TopicPartition("t", 0), history, new TopicPartition("t", 1), history);

        writer.write(runs, partition -> "");
        assertThat(timeouts).isEqualTo(1);
        assertThat(problems.current().toString()).contains("cannot write to syncs in east");

        topicExists = true;
        writer.write(runs, partition -> "");
        assertThat(producer.history()).hasSize(4);
        assertThat(problems.current()).isEmpty();
    }
}
