package io.ottla.connect.worker;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import io.ottla.connect.definition.ClientFactory;
import io.ottla.connect.state.ConnectJson;
import io.ottla.connect.task.TaskListener;
import io.ottla.connect.task.TaskSpec;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.function.BiConsumer;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.producer.Callback;
import org.apache.kafka.clients.producer.MockProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.InvalidRecordException;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.errors.ClusterAuthorizationException;
import org.apache.kafka.common.errors.InvalidTimestampException;
import org.apache.kafka.common.errors.RecordTooLargeException;
import org.apache.kafka.common.errors.SaslAuthenticationException;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.errors.UnknownServerException;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.apache.kafka.connect.connector.Task;
import org.apache.kafka.connect.errors.ConnectException;
import org.apache.kafka.connect.source.SourceConnector;
import org.apache.kafka.connect.source.SourceRecord;
import org.apache.kafka.connect.source.SourceTask;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class PluginHostTest implements ClientFactory, TaskListener {
    private final List<MockProducer<byte[], byte[]>> producers = new ArrayList<>();
    private final Map<String, String> config = new HashMap<>(
            Map.of("name", "c", "connector.class", Demo.class.getName(), "value.converter", "LongConverter"));
    private Class<?> taskClass = DemoTask.class;
    private boolean owner = true;
    private boolean stalled;
    private Runnable abandon = () -> {};
    private Optional<Exception> refusal = Optional.empty();
    private boolean acknowledging = true;
    private BiConsumer<ProducerRecord<byte[], byte[]>, Callback> broker;

    @Test
    void statusNamesTheTopicThatAcknowledgesNothing() {
        assertStallIsReported();
    }

    @Test
    void statusNamesTheTopicBeforeTheBatchHasEnded() {
        config.put("errors.tolerance", "none");
        assertStallIsReported();
    }

    private void assertStallIsReported() {
        acknowledging = false;
        config.putIfAbsent("errors.tolerance", "all");
        try (PluginHost host = new PluginHost(Map.of("offset.flush.timeout.ms", "0"), this)) {
            TaskRun task =
                    host.task(new TaskSpec("c", 0, config, Map.of("task.class", DemoTask.class.getName())), this);
            assertThatThrownBy(task::run).isInstanceOf(ConnectException.class);
            assertThat(task.report().lastError()).contains("no record was acknowledged", "topic t ");
            assertThat(task.report().activity().obstacle()).contains("topic t ");
        }
    }

    @Test
    void taskThatMovedDuringAStallDoesNotPoll() {
        stalled = true;
        runUntilWithdrawn();
        assertThat(producers)
                .isNotEmpty()
                .allMatch(producer -> producer.history().isEmpty());
    }

    @Test
    void formerOwnerDoesNotStart() {
        owner = false;
        runUntilWithdrawn();
        assertThat(producers).isEmpty();
    }

    private void runUntilWithdrawn() {
        try (PluginHost host = new PluginHost(Map.of(), this)) {
            TaskRun task =
                    host.task(new TaskSpec("c", 0, config, Map.of("task.class", DemoTask.class.getName())), this);
            abandon = task::abandon;
            task.run();
        }
    }

    @Test
    void requestedAbortCommitsOnlyTheOffsets() {
        config.putAll(Map.of("errors.tolerance", "all", "transaction.boundary", "connector"));
        assertThat(run("enabled", "exhausted")).containsExactly("{\"at\":2}");
    }

    @Test
    void offsetStaysBeforeAPoisonRecord() {
        assertThat(run("disabled", "Tolerance exceeded")).containsExactly("t", "{\"at\":0}");
    }

    @Test
    void refusedClientSkipsNoRecord() {
        config.put("errors.tolerance", "all");
        for (Exception error : List.of(
                new SaslAuthenticationException("refused"),
                new ClusterAuthorizationException("refused"),
                new TopicAuthorizationException("refused"),
                new UnknownServerException("broken"),
                new KafkaException("closed"))) {
            refusal = Optional.of(error);
            assertThat(run("disabled", "cannot write a record")).isEmpty();
        }
    }

    @Test
    void aRecordThatIsTooLargeOrInvalidIsSkipped() {
        config.put("errors.tolerance", "all");
        for (Exception error : List.of(
                new RecordTooLargeException("large"),
                new InvalidRecordException("wrong"),
                new InvalidTimestampException("late"))) {
            producers.clear();
            refusal = Optional.of(error);
            assertThat(run("disabled", "exhausted")).containsExactly("{\"at\":2}");
        }
    }

    /** The first two records share a batch, and the next batch is stored before the task hears of the refusal. */
    @Test
    void aWrongRecordCostsNoGoodOneAndEachKeyEndsWithItsLastValue() {
        config.putAll(Map.of(
                "errors.tolerance", "all", "key.converter", "StringConverter", "value.converter", "StringConverter"));
        taskClass = KeyedTask.class;
        List<String> stored = new ArrayList<>();
        List<Runnable> answers = new ArrayList<>();
        List<Exception> errors = List.of(
                new KafkaException(
                        "Failed to append record because it was part of a batch which had one more more invalid records"),
                new InvalidRecordException("wrong"));
        broker = (record, callback) -> {
            Exception error = answers.size() < errors.size() ? errors.get(answers.size()) : null;
            if (error == null) {
                stored.add(new String(record.value(), UTF_8));
            }
            answers.add(() -> callback.onCompletion(null, error));
            if (answers.size() >= 4) {
                answers.subList(answers.size() == 4 ? 0 : answers.size() - 1, answers.size())
                        .forEach(Runnable::run);
            }
        };
        assertThat(run("disabled", "exhausted")).containsExactly("{\"at\":3}");
        assertThat(stored).containsExactly("a2", "c3", "a0", "a2");
    }

    @Test
    void anOutageOfTheRegistrySkipsNoRecord() {
        config.putAll(Map.of("errors.tolerance", "all", "value.converter", CutOffConverter.class.getName()));
        assertThat(run("disabled", "no registry")).isEmpty();
    }

    @Test
    void poisonRecordAbortsItsTransaction() {
        assertThat(run("enabled", "Tolerance exceeded")).isEmpty();
    }

    @Test
    void toleratedRecordIsSkippedInsideTheTransaction() {
        config.put("errors.tolerance", "all");
        assertThat(runToEnd("enabled")).containsExactly("t", "t", "{\"at\":2}");
        assertThat(producers).hasSize(1);
    }

    @Test
    void checkedExceptionsOfTheCommitCallbacksDoNotFailTheTask() {
        config.put("errors.tolerance", "all");
        taskClass = FailingCallbacks.class;
        for (String exactlyOnce : List.of("disabled", "enabled")) {
            producers.clear();
            assertThat(runToEnd(exactlyOnce)).containsExactly("t", "t", "{\"at\":2}");
        }
    }

    @Test
    void poisonRecordOfASourceBecomesADeadLetter() {
        config.putAll(Map.of("errors.tolerance", "all", "errors.deadletterqueue.topic.name", "dead"));
        for (String exactlyOnce : List.of("disabled", "enabled")) {
            producers.clear();
            assertThat(runToEnd(exactlyOnce)).containsExactly("t", "poison", "t", "{\"at\":2}");
            assertThat(producers.get(0).history().get(1).topic()).isEqualTo("dead");
        }
    }

    /** A refused letter would abort the transaction. */
    @Test
    void deadLetterThatIsTooLargeEntersATransactionWithoutItsData() {
        config.putAll(Map.of(
                "errors.tolerance", "all",
                "errors.deadletterqueue.topic.name", "dead",
                "producer.override.max.request.size", "50"));
        assertThat(runToEnd("enabled")).containsExactly("t", "", "t", "{\"at\":2}");
    }

    @Test
    void validationNamesEachWrongSetting() {
        try (PluginHost host = new PluginHost(Map.of("connector.client.config.override.policy", "None"), this)) {
            assertThat(host.validate(config).errors()).isEmpty();
            config.putAll(Map.of(
                    "tasks.max",
                    "x",
                    "transforms",
                    "r",
                    "transforms.r.type",
                    "RegexRouter",
                    "producer.override.acks",
                    "1"));
            assertThat(host.validate(config).errors().toString())
                    .contains("tasks.max", "transforms.r.regex", "producer.override.acks");
        }
    }

    @Test
    void validationGroupsTheSettingsOfATransform() {
        config.putAll(Map.of("transforms", "r", "transforms.r.type", "RegexRouter"));
        try (PluginHost host = new PluginHost(Map.of(), this)) {
            JsonNode result = ConnectJson.tree(host.validate(config));
            assertThat(result.findValue("groups").toString()).contains("Transforms: r");
            assertThat(result.findValues("definition"))
                    .filteredOn(definition -> definition.path("group").asText().equals("Transforms: r"))
                    .extracting(definition -> definition.path("name").asText().replace("transforms.r.", ""))
                    .containsExactlyInAnyOrder("type", "regex", "replacement", "predicate", "negate", "plugin.version");
        }
    }

    /** The records and the last offset. A poll's last record has a transaction of its own. */
    private List<String> runToEnd(String exactlyOnce) {
        return run(exactlyOnce, "exhausted").stream()
                .filter(value -> !value.equals("{\"at\":1}"))
                .toList();
    }

    private List<String> run(String exactlyOnce, String failure) {
        try (PluginHost host = new PluginHost(Map.of("exactly.once.source.support", exactlyOnce), this)) {
            assertThatThrownBy(
                            host.task(new TaskSpec("c", 0, config, Map.of("task.class", taskClass.getName())), this)
                                    ::run)
                    .hasMessageContaining(failure);
        }
        return producers.stream()
                .flatMap(producer -> producer.history().stream())
                .map(record -> record.topic().equals("t") ? "t" : new String(record.value(), UTF_8))
                .toList();
    }

    @Override
    public Producer<byte[], byte[]> producer(Map<String, String> settings) {
        var producer =
                new MockProducer<byte[], byte[]>(
                        acknowledging, null, new ByteArraySerializer(), new ByteArraySerializer()) {
                    @Override
                    public synchronized Future<RecordMetadata> send(
                            ProducerRecord<byte[], byte[]> record, Callback callback) {
                        if (broker != null && record.topic().equals("t")) {
                            broker.accept(record, callback);
                            return new CompletableFuture<>();
                        }
                        if (refusal.isEmpty() || !record.topic().equals("t")) {
                            return super.send(record, callback);
                        }
                        callback.onCompletion(null, refusal.get());
                        return CompletableFuture.failedFuture(refusal.get());
                    }
                };
        producers.add(producer);
        return producer;
    }

    @Override
    public Admin admin(Map<String, String> settings) {
        return SinkTaskTest.adminWithAllTopics();
    }

    @Override
    public void running() {}

    @Override
    public boolean hasLease() {
        if (stalled) {
            abandon.run();
        }
        return !stalled;
    }

    @Override
    public void paused() {}

    @Override
    public void topicUsed(String topic) {}

    @Override
    public boolean confirmOwnership() {
        return owner;
    }

    public static final class Demo extends SourceConnector {
        @Override
        public String version() {
            return "1";
        }

        @Override
        public void start(Map<String, String> settings) {}

        @Override
        public void stop() {}

        @Override
        public ConfigDef config() {
            return new ConfigDef();
        }

        @Override
        public Class<? extends Task> taskClass() {
            return DemoTask.class;
        }

        @Override
        public List<Map<String, String>> taskConfigs(int max) {
            return List.of();
        }
    }

    public static final class FailingCallbacks extends DemoTask {
        @Override
        public void commitRecord(SourceRecord record, RecordMetadata metadata) {
            PluginFailuresTest.throwUndeclared(new IOException("planned"));
        }

        @Override
        public void commit() {
            PluginFailuresTest.throwUndeclared(new IOException("planned"));
        }
    }

    public static final class KeyedTask extends DemoTask {
        @Override
        public List<SourceRecord> poll() {
            return IntStream.range(0, super.poll().isEmpty() ? 0 : 4)
                    .mapToObj(at -> {
                        String key = "abac".substring(at, at + 1);
                        return new SourceRecord(Map.of(), Map.of("at", at), "t", null, key, null, key + at);
                    })
                    .toList();
        }
    }

    public static class DemoTask extends SourceTask {
        private int polls;

        @Override
        public String version() {
            return "1";
        }

        @Override
        public void start(Map<String, String> settings) {}

        @Override
        public void stop() {}

        @Override
        public List<SourceRecord> poll() {
            polls++;
            if (polls == 2) {
                return List.of();
            } else if (polls > 2) {
                throw new ConnectException("exhausted");
            }
            if (context.transactionContext() != null) {
                context.transactionContext().abortTransaction();
            }
            return IntStream.range(0, 3)
                    .mapToObj(at -> new SourceRecord(Map.of(), Map.of("at", at), "t", null, at == 1 ? "poison" : 5L))
                    .toList();
        }
    }
}
