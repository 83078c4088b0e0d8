package io.ottla.connect.worker;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.connect.definition.ClientFactory;
import io.ottla.connect.task.TaskListener;
import io.ottla.connect.task.TaskMemory;
import io.ottla.connect.task.TaskReport;
import io.ottla.connect.task.TaskSpec;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.DescribeTopicsResult;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.MockConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.Callback;
import org.apache.kafka.clients.producer.MockProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.PartitionInfo;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.errors.WakeupException;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.apache.kafka.connect.connector.Task;
import org.apache.kafka.connect.errors.ConnectException;
import org.apache.kafka.connect.errors.RetriableException;
import org.apache.kafka.connect.sink.SinkConnector;
import org.apache.kafka.connect.sink.SinkRecord;
import org.apache.kafka.connect.sink.SinkTask;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The sink loop and its dead letters, with mock clients. A record's value tells the task what to do. */
@Timeout(60)
class SinkTaskTest implements ClientFactory, TaskListener {
    private static final TopicPartition PARTITION = new TopicPartition("t", 0);
    private static final int REFUSALS = 20;
    private static final ThreadLocal<List<Object>> ACCEPTED = ThreadLocal.withInitial(ArrayList::new);

    private final Map<String, String> config = new HashMap<>(Map.of(
            "name",
            "c",
            "connector.class",
            Demo.class.getName(),
            "topics",
            "t",
            "value.converter",
            "org.apache.kafka.connect.json.JsonConverter",
            "value.converter.schemas.enable",
            "false",
            "errors.tolerance",
            "all",
            "errors.deadletterqueue.topic.name",
            "dead",
            "errors.deadletterqueue.context.headers.enable",
            "true"));
    private final List<Long> commits = new ArrayList<>();
    private boolean queueIsDown;
    private boolean woken;
    private int wakeups;
    private Predicate<List<Object>> movedAfter = accepted -> false;
    private Runnable abandon = () -> {};
    private int leaseRefusals;
    private int pausedPolls;
    private Runnable withoutLease = () -> {};
    private BooleanSupplier arrived = () -> true;
    private java.util.function.Consumer<TaskRun> prepare = run -> {};
    private java.util.function.Consumer<Map<String, String>> onConsumer = settings -> {};
    private TaskRun task;

    private final MockConsumer<byte[], byte[]> consumer = new MockConsumer<>("earliest") {
        @Override
        public void commitSync(Map<TopicPartition, OffsetAndMetadata> offsets, Duration timeout) {
            if (woken) {
                woken = false;
                throw new WakeupException();
            }
            commits.add(offsets.get(PARTITION).offset());
        }

        /** The wake-up comes just after a poll, so the next blocking call meets it. */
        @Override
        public synchronized void wakeup() {
            woken = true;
            wakeups++;
        }
    };

    /** Has no group, and fetches nothing. */
    private final MockConsumer<byte[], byte[]> asker = new MockConsumer<>("earliest");

    private final MockProducer<byte[], byte[]> letters =
            new MockProducer<>(true, null, new ByteArraySerializer(), new ByteArraySerializer()) {
                @Override
                public Future<RecordMetadata> send(ProducerRecord<byte[], byte[]> letter, Callback callback) {
                    if (!queueIsDown) {
                        return super.send(letter, callback);
                    }
                    Exception failure = new ConnectException("down");
                    callback.onCompletion(null, failure);
                    return CompletableFuture.failedFuture(failure);
                }
            };

    @Test
    void taskThatMovedAfterItsLastPutDoesNotCommit() {
        movedAfter = accepted -> !accepted.isEmpty();
        run("'a'");
        assertThat(ACCEPTED.get()).containsExactly("a");
        assertThat(commits).isEmpty();
    }

    @Test
    void aSinkThatHasRecordsMayOverwriteItsSuccessor() {
        List<Boolean> answers = new ArrayList<>();
        prepare = run -> answers.add(run.mayOverwrite());
        leaseRefusals = 1;
        withoutLease = () -> answers.add(task.mayOverwrite());
        run("'a'");
        assertThat(answers).containsExactly(false, true);
    }

    @Test
    void taskContinuesWhenItsLeaseReturns() {
        leaseRefusals = 3;
        List<TaskReport> reports = new ArrayList<>();
        withoutLease = () -> reports.add(task.report());
        run("'a'");
        assertThat(reports.get(2).pluginCall()).isEqualTo("lease");
        assertThat(reports.get(2).activity().obstacle()).contains("waits for its lease");
        assertThat(ACCEPTED.get()).containsExactly("a");
        assertThat(commits).containsExactly(1L);
    }

    @Test
    void retriesABatchAndCommitsItAtTheStop() {
        run("'a'", "'retry'");
        assertThat(ACCEPTED.get()).containsExactly("a", "retry");
        assertThat(commits).containsExactly(2L);
    }

    /** A task that keeps polling stays in its group, however long the outage lasts. */
    @Test
    void pollsWithPausedPartitionsWhileTheTargetIsDown() {
        run("'retry'");
        assertThat(task.report().lastError()).contains("busy");
        assertThat(pausedPolls).isGreaterThanOrEqualTo(REFUSALS);
        assertThat(ACCEPTED.get()).containsExactly("retry");
    }

    @Test
    void failedPutCommitsNothing() {
        assertThatThrownBy(() -> run("'a'", "'fail'")).hasMessage("put failed");
        assertThat(commits).isEmpty();
    }

    /** Debezium's JDBC sink keeps an error, and throws it in the next call. */
    @Test
    void aFailureThatComesOneCallLateNamesAllRecordsSinceTheFlush() {
        TaskMemory memory = new TaskMemory(3);
        prepare = run -> ((HostedTask) run).remember(memory);

        assertThatThrownBy(() -> run("'late'", "'a'")).hasMessage("the last put failed");

        assertThat(memory.failed(Optional.empty()).record()).contains("topic t, partition 0, offsets 0 to 1");
    }

    @Test
    void sinksOfTwoConnectClustersDoNotFenceEachOther() {
        for (String cluster : List.of("ottla-connect", "old")) {
            try (PluginHost host = new PluginHost(Map.of("group.id", cluster), this)) {
                TaskRun run =
                        host.task(new TaskSpec("c", 0, config, Map.of("task.class", DemoTask.class.getName())), this);
                onConsumer = settings -> {
                    throw new IllegalStateException(settings.get("group.instance.id"));
                };
                assertThatThrownBy(run::run).hasMessage(cluster.equals("old") ? "connector-c_old-0" : "connector-c-0");
            }
        }
    }

    @Test
    void failedFlushCommitsNothing() {
        run("'unflushable'");
        assertThat(ACCEPTED.get()).hasSize(1);
        assertThat(commits).isEmpty();
        assertThat(task.report().lastError()).contains("flush failed");
        assertThat(task.report().activity().commitProblem()).contains("flush failed");
    }

    /** Such a plugin writes files of a certain size or age, and names offsets only when it has closed one. */
    @Test
    void aTaskThatNamesNoOffsetIsNotBehindWithItsCommits() {
        run("'hold'");
        assertThat(commits).isEmpty();
        assertThat(task.report().activity().commitSteps())
                .as("the first offset, and no offset")
                .isEqualTo(2);
    }

    @Test
    void recordsOfOtherPartitionsHideNoMissingLeader() {
        consumer.updatePartitions("t", List.of(new PartitionInfo("t", 0, null, new Node[0], new Node[0])));
        arrived = () -> task.report().activity().waitsFor().contains("leaders");
        run("'a'");
        assertThat(ACCEPTED.get()).containsExactly("a");
        assertThat(task.report().activity().steps()).isZero();
    }

    @Test
    void endOffsetsAreNotAskedForBehindAFetchThatMayWaitLong() {
        config.put("consumer.override.fetch.max.wait.ms", "20000");
        asker.updateEndOffsets(Map.of(PARTITION, 70L));
        List<String> lags = new ArrayList<>();
        arrived = () -> task.report().activity().waitsFor().contains("it has lag")
                && lags.add(task.report().toString());

        run("'a'");

        assertThat(lags.get(0)).contains("lag=70");
        assertThat(commits).containsExactly(1L);
        assertThat(asker.closed()).isTrue();
    }

    @ParameterizedTest
    @CsvSource({
        "'', '', read_committed",
        "read_uncommitted, '', read_uncommitted",
        "'', read_uncommitted, read_uncommitted"
    })
    void aSinkReadsCommittedRecordsUnlessASettingSaysOtherwise(String ofWorker, String ofConnector, String level) {
        if (!ofConnector.isEmpty()) {
            config.put("consumer.override.isolation.level", ofConnector);
        }
        onConsumer = settings -> {
            throw new IllegalStateException(settings.get("isolation.level"));
        };
        try (PluginHost host =
                new PluginHost(ofWorker.isEmpty() ? Map.of() : Map.of("consumer.isolation.level", ofWorker), this)) {
            TaskRun run = host.task(new TaskSpec("c", 0, config, Map.of("task.class", DemoTask.class.getName())), this);
            assertThatThrownBy(run::run).hasMessage(level);
        }
    }

    @Test
    void aSinkBehindAnOpenTransactionIsIdle() {
        config.put("consumer.override.isolation.level", "read_committed");
        asker.updateEndOffsets(Map.of(PARTITION, 70L));
        List<TaskReport> reports = new ArrayList<>();
        arrived = () -> {
            consumer.updateEndOffsets(Map.of(PARTITION, 0L));
            return task.report().activity().waitsFor().contains("an open transaction") && reports.add(task.report());
        };

        run("'a'");

        assertThat(reports.getFirst().lag()).isEqualTo(70);
        assertThat(reports.getFirst().activity().steps()).isPositive();
    }

    @Test
    void aStopWakesTheConsumerAndStillCommits() {
        run("'a'");
        assertThat(wakeups).isEqualTo(1);
        assertThat(commits).containsExactly(1L);
    }

    @Test
    void unreadableAndReportedRecordsBecomeDeadLetters() {
        run("{", "'report'", "'a'");
        assertThat(letters.history())
                .extracting(letter -> letter.topic() + " " + new String(letter.value(), UTF_8) + " "
                        + new String(
                                letter.headers()
                                        .lastHeader("__connect.errors.stage")
                                        .value(),
                                UTF_8))
                .containsExactly("dead { VALUE_CONVERTER", "dead \"report\" TASK_PUT");
        assertThat(task.report().lastError()).contains("topic t, partition 0, offset 1");
        assertThat(commits).containsExactly(3L);
    }

    @Test
    void unwrittenDeadLetterFailsTheTaskWithoutACommit() {
        queueIsDown = true;
        assertThatThrownBy(() -> run("{", "'a'")).hasMessageContaining("dead letter topic");
        assertThat(commits).isEmpty();
    }

    @Test
    void anOutageOfTheRegistryIsNeverTolerated() {
        config.put("value.converter", CutOffConverter.class.getName());
        assertThatThrownBy(() -> run("'a'")).hasMessage("no registry");
        assertThat(letters.history()).isEmpty();
        assertThat(commits).isSubsetOf(0L);
    }

    @Test
    void offsetStaysBeforeARecordThatIsNotTolerated() {
        config.put("errors.tolerance", "none");
        assertThatThrownBy(() -> run("{", "'a'")).hasMessageContaining("Tolerance exceeded");
        assertThat(commits).isSubsetOf(0L);
    }

    @Test
    void taskThatMovedDuringAStallNeitherPutsNorCommits() {
        movedAfter = List::isEmpty;
        run("'a'");
        assertThat(ACCEPTED.get()).isEmpty();
        assertThat(commits).isEmpty();
    }

    private void run(String... values) {
        ACCEPTED.remove();
        try (PluginHost host = new PluginHost(Map.of(), this)) {
            task = host.task(new TaskSpec("c", 0, config, Map.of("task.class", DemoTask.class.getName())), this);
            abandon = task::abandon;
            prepare.accept(task);
            consumer.updateBeginningOffsets(Map.of(PARTITION, 0L));
            consumer.updateEndOffsets(Map.of(PARTITION, (long) values.length));
            consumer.schedulePollTask(() -> {
                consumer.rebalance(List.of(PARTITION));
                feed(values);
            });
            stopAfterAPut(task);
            task.run();
        }
    }

    private void feed(String... values) {
        if (!arrived.getAsBoolean()) {
            consumer.schedulePollTask(() -> feed(values));
            return;
        }
        for (int offset = 0; offset < values.length; offset++) {
            consumer.addRecord(new ConsumerRecord<>(
                    "t", 0, offset, null, values[offset].replace('\'', '"').getBytes(UTF_8)));
        }
    }

    private void stopAfterAPut(TaskRun task) {
        consumer.schedulePollTask(() -> {
            if (ACCEPTED.get().isEmpty() || ACCEPTED.get().contains("late")) {
                pausedPolls += consumer.paused().size();
                stopAfterAPut(task);
            } else {
                task.stop();
            }
        });
    }

    @Override
    public Consumer<byte[], byte[]> consumer(Map<String, String> settings) {
        onConsumer.accept(settings);
        return settings.containsKey("group.id") ? consumer : asker;
    }

    @Override
    public Producer<byte[], byte[]> producer(Map<String, String> settings) {
        return letters;
    }

    @Override
    public Admin admin(Map<String, String> settings) {
        return adminWithAllTopics();
    }

    static Admin adminWithAllTopics() {
        return (Admin) Proxy.newProxyInstance(
                Admin.class.getClassLoader(), new Class<?>[] {Admin.class}, (admin, method, arguments) -> {
                    if (method.getName().equals("describeConfigs")) {
                        throw new TopicAuthorizationException("no right to read settings");
                    }
                    return new DescribeTopicsResult(null, Map.of()) {};
                });
    }

    @Override
    public boolean hasLease() {
        if (movedAfter.test(ACCEPTED.get())) {
            abandon.run();
            return false;
        }
        if (leaseRefusals > 0) {
            withoutLease.run();
        }
        return leaseRefusals-- <= 0;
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

    public static final class Demo extends SinkConnector {
        @Override
        public List<Map<String, String>> taskConfigs(int max) {
            return List.of();
        }

        @Override
        public Class<? extends Task> taskClass() {
            return DemoTask.class;
        }

        @Override
        public ConfigDef config() {
            return new ConfigDef();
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

    public static final class DemoTask extends SinkTask {
        private int refusals;
        private int preCommits;

        @Override
        public void put(Collection<SinkRecord> records) {
            if (ACCEPTED.get().contains("late")) {
                throw new ConnectException("the last put failed");
            }
            for (SinkRecord record : records) {
                if (record.value().equals("fail")) {
                    throw new ConnectException("put failed");
                } else if (record.value().equals("hold")) {
                    context.requestCommit();
                } else if (record.value().equals("report")) {
                    context.errantRecordReporter().report(record, new ConnectException("refused"));
                } else if (record.value().equals("retry") && refusals++ < REFUSALS) {
                    context.timeout(1);
                    throw new RetriableException("busy");
                }
            }
            records.forEach(record -> ACCEPTED.get().add(record.value()));
        }

        @Override
        public Map<TopicPartition, OffsetAndMetadata> preCommit(Map<TopicPartition, OffsetAndMetadata> offsets) {
            return ACCEPTED.get().contains("hold") && preCommits++ > 0 ? Map.of() : super.preCommit(offsets);
        }

        @Override
        public void flush(Map<TopicPartition, OffsetAndMetadata> offsets) {
            if (ACCEPTED.get().contains("unflushable")) {
                throw new ConnectException("flush failed");
            }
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
}
