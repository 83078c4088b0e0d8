package io.ottla.connect.worker;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.connect.definition.ClientFactory;
import io.ottla.connect.definition.HostSettings;
import io.ottla.connect.task.TaskListener;
import io.ottla.connect.task.TaskSpec;
import java.lang.reflect.Proxy;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Random;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListOffsetsResult;
import org.apache.kafka.clients.admin.ListOffsetsResult.ListOffsetsResultInfo;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.MockConsumer;
import org.apache.kafka.clients.producer.MockProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.PartitionInfo;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.apache.kafka.connect.errors.ConnectException;
import org.apache.kafka.connect.errors.RetriableException;
import org.apache.kafka.connect.source.SourceRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * The offsets that a source commits (safety rule P6), with mock clients. A script has the offsets of each poll, or what the plugin does
 * instead. The result has the offset of each record that a reader sees, and each committed offset after an {@code @}.
 */
@Timeout(60)
class SourceTaskTest implements ClientFactory, TaskListener {
    private static final TopicPartition OFFSETS = new TopicPartition("connect-offsets", 0);
    private static final ThreadLocal<SourceTaskTest> TEST = new ThreadLocal<>();

    private final List<MockProducer<byte[], byte[]>> producers = new CopyOnWriteArrayList<>();
    private final Map<String, String> worker = new HashMap<>(Map.of("exactly.once.source.support", "enabled"));
    private final Map<String, String> config = new HashMap<>(Map.of(
            "name", "c", "connector.class", PluginHostTest.Demo.class.getName(), "value.converter", "StringConverter"));
    private final Queue<String> polls = new ArrayDeque<>();
    private TaskRun task;

    @ParameterizedTest
    @CsvSource({
        "1|fail, ''",
        "1|1|2|fail, 1 1 @1",
        "1|2|fail, 1 @1",
        "1 2|stop, 1 @1",
        "1 2|3||fail, 1 @1 2 @2 3 @3",
        "1 2|block|fail, 1 @1 2 @2",
        "1 2 2|fail, 1 @1",
        "1 2 2|stop, 1 @1",
        "1 2 2|pause, 1 @1",
        "1 2 2|2 3|fail, 1 @1 2 2 2 @2",
        "1 2 2||fail, 1 @1 2 2 @2",
        "1 1||1|fail, 1 1 @1",
        "1 2 2|retry||fail, 1 @1",
        "1 2 2|retry|2 3|fail, 1 @1 2 2 2 @2",
        "1|retry|2|retry|3|fail, 1 @1 2 @2",
        "1||retry|read|3||fail, 1 @1 3 @3",
        "1 2|block|2|fail, 1 @1 2 @2 @1",
        "- -|fail, - - @"
    })
    void aTransactionEndsBetweenTwoOffsets(String script, String result) {
        assertThat(run(script)).isEqualTo(result);
    }

    @Test
    void aPluginThatGoesBackToItsStoredOffsetAfterARetryRepeatsNoRecord() {
        for (int seed = 0; seed < 20; seed++) {
            Random random = new Random(seed);
            List<Integer> source = new ArrayList<>(List.of(1, 1));
            for (int count = random.nextInt(20); count > 0; count--) {
                source.add(source.getLast() + random.nextInt(2));
            }
            int held = source.getLast();
            String before = source.stream()
                    .map(offset -> (random.nextBoolean() ? "|" : " ") + offset)
                    .collect(Collectors.joining())
                    .substring(1);

            String result = run(before + "|retry|read|" + held + " " + (held + 1) + "|stop");

            assertThat(Stream.of(result.split(" "))
                            .filter(one -> one.matches("\\d+"))
                            .map(Integer::valueOf))
                    .as("seed %d", seed)
                    .containsExactlyElementsOf(
                            source.stream().filter(offset -> offset < held).toList());
            assertThat(result).as("seed %d", seed).endsWith(held == 1 ? "" : "@" + (held - 1));
        }
    }

    @Test
    void aRetryCommitsTheOpenTransactionBeforeThePluginReadsItsOffset() {
        config.put("transaction.boundary", "interval");

        assertThat(run("1 2|retry|fail")).isEqualTo("1 @1");
    }

    @Test
    void aTaskThatStaysSilentAfterARetryRestartsToReadItsHeldRecordsAgain() {
        worker.put(HostSettings.STALL_MS, "1");

        assertThat(run("1 2 2|retry||3|stop")).isEqualTo("1 @1");
    }

    @Test
    void aPollThatBlocksGetsItsRecordsWrittenWithoutTheirSharedOffset() {
        worker.put("offset.flush.timeout.ms", "0");

        assertThat(run("2 2|block|fail")).isEqualTo("2 2");
        assertThat(run("2 2|block|2||fail")).isEqualTo("2 2 2 @2");
    }

    @Test
    void aPollThatBlocksGetsTheOffsetOfASingleRecordCommitted() {
        worker.put("offset.flush.timeout.ms", "0");

        assertThat(run("1|block|fail")).isEqualTo("1 @1");
    }

    @Test
    void aConnectorThatEndsItsTransactionsEndsItsSharedOffsetsToo() {
        config.put("transaction.boundary", "connector");

        assertThat(run("1 1|2 2|fail")).isEqualTo("1 1 @1 2 2 @2");
    }

    @ParameterizedTest
    @CsvSource({
        "1|fail, 1",
        "1|stop, 1",
        "1||stop, 1 @1",
        "1 2|stop, 1 2 @1",
        "1 2||stop, 1 2 @2",
        "1 2 2|pause, 1 2 2 @1",
        "1 1|2|fail, 1 1 2 @1",
        "1 2 2||stop, 1 2 2 @2"
    })
    void withoutTransactionsASharedOffsetWaitsToo(String script, String result) {
        worker.clear();

        assertThat(run(script)).isEqualTo(result);
    }

    @Test
    void aRestartAfterAnyPollNeitherSkipsNorRepeatsARecord() {
        for (int seed = 0; seed < 60; seed++) {
            Random random = new Random(seed);
            boolean shares = seed % 3 > 0;
            List<Integer> source = new ArrayList<>(List.of(1, 1 + seed % 2));
            while (source.size() < 100) {
                source.add(source.get(source.size() - 1) + (shares && random.nextInt(4) > 0 ? 0 : 1));
            }
            StringBuilder script = new StringBuilder("1");
            for (int at = 1, polled = 10 + random.nextInt(30); at < polled; at++) {
                script.append(random.nextInt(3) == 0 ? "|" : " ").append(source.get(at));
            }
            List<String> result =
                    List.of(run(script + List.of("|stop", "|fail", "|pause").get(random.nextInt(3)))
                            .split(" "));

            String last = result.get(result.size() - 1);
            int stored = last.isEmpty() ? 0 : Integer.parseInt(last.substring(1));
            assertThat(result.stream().filter(one -> one.matches("\\d+")).map(Integer::valueOf))
                    .as("seed %d", seed)
                    .containsExactlyElementsOf(
                            source.stream().filter(offset -> offset <= stored).toList());
        }
    }

    private String run(String script) {
        TEST.set(this);
        producers.clear();
        polls.clear();
        polls.addAll(List.of(script.split("\\|")));
        try (PluginHost host = new PluginHost(worker, this)) {
            task = host.task(new TaskSpec("c", 0, config, Map.of("task.class", Scripted.class.getName())), this);
            if (script.endsWith("fail")) {
                assertThatThrownBy(task::run).hasMessage("planned");
            } else {
                task.run();
            }
        }
        return producers.stream()
                .flatMap(producer -> producer.history().stream())
                .map(record -> record.value() == null ? "@" : new String(record.value(), UTF_8))
                .map(value -> value.replaceAll("\\{\"at\":(\\d+)}", "@$1"))
                .collect(Collectors.joining(" "));
    }

    @Override
    public Producer<byte[], byte[]> producer(Map<String, String> settings) {
        var producer = new MockProducer<>(true, null, new ByteArraySerializer(), new ByteArraySerializer());
        producers.add(producer);
        return producer;
    }

    @Override
    public Consumer<byte[], byte[]> consumer(Map<String, String> settings) {
        var consumer = new MockConsumer<byte[], byte[]>("earliest");
        consumer.updatePartitions(
                OFFSETS.topic(), List.of(new PartitionInfo(OFFSETS.topic(), 0, null, new Node[0], new Node[0])));
        consumer.updateBeginningOffsets(Map.of(OFFSETS, 0L));
        return consumer;
    }

    @Override
    public Admin admin(Map<String, String> settings) {
        var empty = KafkaFuture.completedFuture(new ListOffsetsResultInfo(0, -1, Optional.empty()));
        return settings.get("client.id").endsWith("-offsets")
                ? (Admin) Proxy.newProxyInstance(
                        Admin.class.getClassLoader(),
                        new Class<?>[] {Admin.class},
                        (admin, method, arguments) -> new ListOffsetsResult(Map.of(OFFSETS, empty)))
                : SinkTaskTest.adminWithAllTopics();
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
    public void paused() {
        task.stop();
    }

    @Override
    public void topicUsed(String topic) {}

    public static final class Scripted extends PluginHostTest.DemoTask {
        private final SourceTaskTest test = TEST.get();
        private final Semaphore written = new Semaphore(0);
        private int polled;

        @Override
        public List<SourceRecord> poll() {
            String step = test.polls.remove();
            if (step.equals("block")) {
                written.acquireUninterruptibly(polled);
                step = test.polls.remove();
            }
            if (step.equals("read")) {
                var _ = context.offsetStorageReader().offset(Map.of());
                return List.of();
            } else if (step.equals("fail")) {
                throw new ConnectException("planned");
            } else if (step.equals("retry")) {
                throw new RetriableException("busy");
            }
            if ("stop".equals(test.polls.peek())) {
                test.polls.remove();
                test.task.stop();
            } else if ("pause".equals(test.polls.peek())) {
                test.polls.remove();
                test.task.pause();
            }
            if (context.transactionContext() != null) {
                context.transactionContext().commitTransaction();
            }
            List<SourceRecord> records = Stream.of(step.split(" "))
                    .filter(at -> !at.isEmpty())
                    .map(at -> new SourceRecord(
                            Map.of(), at.equals("-") ? null : Map.of("at", Integer.valueOf(at)), "t", null, at))
                    .toList();
            polled += records.size();
            return records;
        }

        @Override
        public void commitRecord(SourceRecord record, RecordMetadata metadata) {
            written.release();
        }
    }
}
