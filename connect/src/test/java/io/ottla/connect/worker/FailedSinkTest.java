package io.ottla.connect.worker;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.ottla.connect.definition.ClientFactory;
import io.ottla.connect.task.FailureCause;
import io.ottla.connect.task.TaskListener;
import io.ottla.connect.task.TaskMemory;
import io.ottla.connect.task.TaskSpec;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.LongStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.MockConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.consumer.OffsetCommitCallback;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.connect.errors.ConnectException;
import org.apache.kafka.connect.sink.SinkRecord;
import org.apache.kafka.connect.sink.SinkTask;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Sinks with a buffer through failures and restarts, with a mock consumer. Each poll has as many records as fill the buffer. */
@Timeout(60)
class FailedSinkTest implements ClientFactory, TaskListener {
    private static final TopicPartition PARTITION = new TopicPartition("t", 0);
    private static final int RECORDS = 20;
    private static final int BUFFER = 5;
    private static final ThreadLocal<FailedSinkTest> TEST = new ThreadLocal<>();

    private final TaskMemory memory = new TaskMemory(3);
    private final List<Long> target = new ArrayList<>();
    private long refusedFrom = RECORDS;
    private long committed;
    private MockConsumer<byte[], byte[]> consumer;

    @Test
    void aSinkThatTracksItsOffsetsWritesNothingTwiceWhereverItFails() {
        for (int refused = 0; refused < RECORDS; refused++) {
            target.clear();
            committed = 0;
            refusedFrom = refused;
            assertThat(run(Tracking.class)).isPresent();
            assertThat(committed).isEqualTo(target.size());

            refusedFrom = RECORDS;
            assertThat(run(Tracking.class)).isEmpty();
            assertThat(target).containsExactlyElementsOf(all());
        }
    }

    @ParameterizedTest
    @ValueSource(classes = {Flushing.class, Echoing.class})
    void aSinkThatTracksNoOffsetsCommitsNothingAfterItHasFailed(Class<?> plugin) {
        refusedFrom = 12;

        assertThat(run(plugin)).isPresent();

        assertThat(target).hasSize(10);
        assertThat(committed).isZero();
    }

    @Test
    void anOutageOfTheTargetEndsNoRestarts() {
        refusedFrom = 0;
        for (int run = 0; run < 6; run++) {
            assertThat(run(Tracking.class).orElseThrow().verdict()).isEmpty();
        }

        refusedFrom = RECORDS;
        assertThat(run(Tracking.class)).isEmpty();
        assertThat(target).containsExactlyElementsOf(all());
    }

    @Test
    void aRefusedRecordEndsTheRestartsOfASinkThatRepeatsOthers() {
        refusedFrom = 13;

        assertThat(run(Flushing.class).orElseThrow().verdict()).isEmpty();
        assertThat(run(Flushing.class).orElseThrow().verdict()).isEmpty();
        assertThat(run(Flushing.class).orElseThrow().verdict()).isPresent();
    }

    private static List<Long> all() {
        return LongStream.range(0, RECORDS).boxed().toList();
    }

    /** Runs the task from the committed offset, until it fails or has read all records. */
    private Optional<TaskMemory.Failure> run(Class<?> plugin) {
        TEST.set(this);
        Map<String, String> config = Map.of(
                "name", "c",
                "connector.class", SinkTaskTest.Demo.class.getName(),
                "topics", "t",
                "value.converter", "StringConverter");
        try (PluginHost host = new PluginHost(Map.of(), this)) {
            TaskRun task = host.task(new TaskSpec("c", 0, config, Map.of("task.class", plugin.getName())), this);
            ((HostedTask) task).remember(memory);
            consumer = new Group();
            consumer.updateBeginningOffsets(Map.of(PARTITION, committed));
            consumer.updateEndOffsets(Map.of(PARTITION, (long) RECORDS));
            consumer.schedulePollTask(() -> consumer.rebalance(List.of(PARTITION)));
            consumer.schedulePollTask(() -> feed(task));
            return Optional.ofNullable(catchThrowable(task::run)).map(e -> memory.failed(FailureCause.of(e)));
        }
    }

    private void feed(TaskRun task) {
        if (consumer.paused().isEmpty()) {
            long from = consumer.position(PARTITION);
            for (long at = from; at < Math.min(RECORDS, from + BUFFER); at++) {
                consumer.addRecord(new ConsumerRecord<>("t", 0, at, null, "x".getBytes(UTF_8)));
            }
            if (from == RECORDS) {
                task.stop();
            }
        }
        consumer.schedulePollTask(() -> feed(task));
    }

    private final class Group extends MockConsumer<byte[], byte[]> {
        Group() {
            super("earliest");
        }

        @Override
        public void commitSync(Map<TopicPartition, OffsetAndMetadata> offsets, Duration timeout) {
            committed = offsets.get(PARTITION).offset();
        }

        @Override
        public synchronized void commitAsync(
                Map<TopicPartition, OffsetAndMetadata> offsets, OffsetCommitCallback callback) {
            commitSync(offsets, Duration.ZERO);
            callback.onComplete(offsets, null);
        }
    }

    @Override
    public Consumer<byte[], byte[]> consumer(Map<String, String> settings) {
        return consumer;
    }

    @Override
    public Admin admin(Map<String, String> settings) {
        return SinkTaskTest.adminWithAllTopics();
    }

    @Override
    public boolean hasLease() {
        return true;
    }

    @Override
    public boolean confirmOwnership() {
        return true;
    }

    @Override
    public void running() {}

    @Override
    public void paused() {}

    @Override
    public void topicUsed(String topic) {}

    /** Uploads a full buffer in put. An upload that fails drops the buffer. */
    public abstract static class Uploading extends SinkTask {
        final Map<TopicPartition, OffsetAndMetadata> uploaded = new HashMap<>();
        private final FailedSinkTest test = TEST.get();
        private final List<Long> buffer = new ArrayList<>();

        @Override
        public void put(Collection<SinkRecord> records) {
            for (SinkRecord record : records) {
                buffer.add(record.kafkaOffset());
                if (buffer.size() == BUFFER) {
                    upload();
                }
            }
        }

        void upload() {
            List<Long> file = List.copyOf(buffer);
            buffer.clear();
            if (file.stream().anyMatch(offset -> offset >= test.refusedFrom)) {
                throw new ConnectException("upload failed", new IOException("503 Service Unavailable"));
            }
            test.target.addAll(file);
            file.forEach(offset -> uploaded.put(PARTITION, new OffsetAndMetadata(offset + 1)));
        }

        @Override
        public String version() {
            return "1";
        }

        @Override
        public void start(Map<String, String> settings) {}

        @Override
        public void stop() {}
    }

    public static final class Tracking extends Uploading {
        @Override
        public Map<TopicPartition, OffsetAndMetadata> preCommit(Map<TopicPartition, OffsetAndMetadata> offsets) {
            return uploaded;
        }
    }

    public static final class Flushing extends Uploading {
        @Override
        public void flush(Map<TopicPartition, OffsetAndMetadata> offsets) {
            upload();
        }
    }

    public static final class Echoing extends Uploading {
        @Override
        public Map<TopicPartition, OffsetAndMetadata> preCommit(Map<TopicPartition, OffsetAndMetadata> offsets) {
            upload();
            return new HashMap<>(offsets);
        }
    }
}
