package io.ottla.connect.worker;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.connect.definition.ClientFactory;
import io.ottla.connect.task.TaskListener;
import io.ottla.connect.task.TaskSpec;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.MockConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.consumer.OffsetCommitCallback;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.connect.sink.SinkRecord;
import org.apache.kafka.connect.sink.SinkTask;
import org.apache.kafka.connect.transforms.Transformation;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A sink loses its buffer and throws, as code in Scala or Kotlin may, what Java's signatures do not declare. */
@Timeout(60)
class PluginFailuresTest implements ClientFactory, TaskListener {
    private static final TopicPartition PARTITION = new TopicPartition("t", 0);
    private static final TopicPartition OTHER = new TopicPartition("t", 1);
    private static final List<String> TOPIC = List.of("a", "b", "c");
    private static final ThreadLocal<PluginFailuresTest> TEST = new ThreadLocal<>();

    private final Map<String, String> config = new HashMap<>(Map.of(
            "name", "c",
            "connector.class", SinkTaskTest.Demo.class.getName(),
            "topics", "t",
            "value.converter", "org.apache.kafka.connect.storage.StringConverter"));
    private final Map<String, Throwable> failOnce = new HashMap<>();
    private final List<Object> target = new ArrayList<>();
    private long committed;

    private final MockConsumer<byte[], byte[]> consumer = new MockConsumer<>("earliest") {
        @Override
        public synchronized void commitAsync(
                Map<TopicPartition, OffsetAndMetadata> offsets, OffsetCommitCallback callback) {
            commitSync(offsets, Duration.ZERO);
        }

        @Override
        public void commitSync(Map<TopicPartition, OffsetAndMetadata> offsets, Duration timeout) {
            committed = offsets.getOrDefault(PARTITION, new OffsetAndMetadata(committed))
                    .offset();
        }
    };

    static Stream<Throwable> failures() {
        return Stream.of(
                new IllegalStateException("planned"),
                new IOException("planned"),
                new NoClassDefFoundError("planned"),
                new Throwable("planned"));
    }

    @ParameterizedTest
    @MethodSource("failures")
    void failedFlushDeliversTheRecordsAgain(Throwable failure) {
        failOnce.put("flush", failure);
        config.put("commit.after.put", "true");

        run(this::fetch, this::fetch);

        assertThat(target).isEqualTo(TOPIC);
        assertThat(committed).isEqualTo(3);
    }

    @Test
    void flushWithoutMemoryEndsTheTaskWithoutACommit() {
        failOnce.put("flush", new OutOfMemoryError("planned"));
        config.put("commit.after.put", "true");

        assertFailsWithoutACommit(this::fetch);
    }

    @ParameterizedTest
    @MethodSource("failures")
    void noCommitFollowsAFailedPut(Throwable failure) {
        assertFailsWithoutACommit(this::fetch, () -> {
            failOnce.put("put", failure);
            add(TOPIC.size(), "d");
        });
    }

    @ParameterizedTest
    @MethodSource("failures")
    void noCommitFollowsAFailedOpen(Throwable failure) {
        assertFailsWithoutACommit(this::fetch, () -> {
            failOnce.put("open", failure);
            consumer.rebalance(List.of(PARTITION, OTHER));
        });
    }

    @ParameterizedTest
    @MethodSource("failures")
    void noCommitFollowsAFailedClose(Throwable failure) {
        assertFailsWithoutACommit(() -> consumer.rebalance(List.of(PARTITION, OTHER)), this::fetch, () -> {
            failOnce.put("close", failure);
            consumer.rebalance(List.of(PARTITION));
        });
    }

    @Test
    void checkedExceptionOfATransformIsTolerated() {
        config.putAll(Map.of("errors.tolerance", "all", "transforms", "x", "transforms.x.type", Same.class.getName()));
        failOnce.put("apply", new IOException("planned"));

        run(this::fetch);

        assertThat(target).containsExactly("b", "c");
        assertThat(committed).isEqualTo(3);
    }

    private void assertFailsWithoutACommit(Runnable... polls) {
        assertThatThrownBy(() -> run(polls)).hasStackTraceContaining("planned");
        assertThat(target).isEmpty();
        assertThat(committed).isZero();
    }

    private void fetch() {
        for (int offset = (int) consumer.position(PARTITION); offset < TOPIC.size(); offset++) {
            add(offset, TOPIC.get(offset));
        }
    }

    private void add(int offset, String value) {
        consumer.addRecord(new ConsumerRecord<>("t", 0, offset, null, value.getBytes(UTF_8)));
    }

    private void run(Runnable... polls) {
        TEST.set(this);
        try (PluginHost host = new PluginHost(Map.of(), this)) {
            Map<String, String> taskConfig = Map.of("task.class", Buffering.class.getName());
            TaskRun task = host.task(new TaskSpec("c", 0, config, taskConfig), this);
            consumer.updateBeginningOffsets(Map.of(PARTITION, 0L, OTHER, 0L));
            consumer.updateEndOffsets(Map.of(PARTITION, 3L, OTHER, 0L));
            consumer.schedulePollTask(() -> consumer.rebalance(List.of(PARTITION)));
            Stream.of(polls).forEach(consumer::schedulePollTask);
            consumer.schedulePollTask(task::stop);
            task.run();
        } finally {
            TEST.remove();
        }
    }

    @SuppressWarnings("unchecked") // The cast hides a checked exception from the compiler.
    static <T extends Throwable> void throwUndeclared(Throwable failure) throws T {
        throw (T) failure;
    }

    private static void enter(String method, List<?> buffer) {
        Throwable failure = TEST.get().failOnce.remove(method);
        if (failure != null) {
            buffer.clear();
            throwUndeclared(failure);
        }
    }

    @Override
    public Consumer<byte[], byte[]> consumer(Map<String, String> settings) {
        return consumer;
    }

    @Override
    public Producer<byte[], byte[]> producer(Map<String, String> settings) {
        throw new AssertionError("a sink without a dead letter topic needs no producer");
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

    public static final class Buffering extends SinkTask {
        private final List<Object> buffer = new ArrayList<>();

        @Override
        public void put(Collection<SinkRecord> records) {
            enter("put", buffer);
            records.forEach(record -> buffer.add(record.value()));
            if (!records.isEmpty() && TEST.get().config.containsKey("commit.after.put")) {
                context.requestCommit();
            }
        }

        @Override
        public void flush(Map<TopicPartition, OffsetAndMetadata> offsets) {
            if (offsets.containsKey(PARTITION)) {
                enter("flush", buffer);
                TEST.get().target.addAll(buffer);
                buffer.clear();
            }
        }

        @Override
        public void open(Collection<TopicPartition> partitions) {
            enter("open", buffer);
        }

        @Override
        public void close(Collection<TopicPartition> partitions) {
            enter("close", buffer);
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

    public static final class Same implements Transformation<SinkRecord> {
        @Override
        public SinkRecord apply(SinkRecord record) {
            enter("apply", new ArrayList<>());
            return record;
        }

        @Override
        public ConfigDef config() {
            return new ConfigDef();
        }

        @Override
        public void configure(Map<String, ?> settings) {}

        @Override
        public void close() {}
    }
}
