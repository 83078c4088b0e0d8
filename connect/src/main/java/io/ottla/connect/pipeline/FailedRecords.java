package io.ottla.connect.pipeline;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.ottla.connect.definition.BrokerCalls;
import io.ottla.connect.definition.ConnectorDefinition;
import io.ottla.connect.state.Culprit;
import io.ottla.connect.task.TaskMeter.Measure;
import io.ottla.connect.task.TaskScope;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.errors.RecordTooLargeException;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.connect.data.Values;
import org.apache.kafka.connect.errors.ConnectException;
import org.apache.kafka.connect.source.SourceRecord;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Logs and counts failed records, builds their dead letters, and applies {@code errors.tolerance}. Thread-safe. */
public final class FailedRecords {
    private static final Logger log = LoggerFactory.getLogger(FailedRecords.class);
    private static final String QUEUE = "errors.deadletterqueue.";
    private static final int MAX_HEADER_CHARS = 16_384;
    private final TaskScope scope;
    private final ConnectorDefinition connector;
    private final String topic;
    /** Creates the dead letter topic if the connector names one. */
    public FailedRecords(TaskScope scope) {
        this.scope = scope;
        connector = scope.connector();
        topic = connector.text(QUEUE + "topic.name");
        if (!topic.isEmpty()) {
            try (Admin admin = connector.newAdmin()) {
                BrokerCalls.ensureTopic(
                        admin, new NewTopic(topic, 1, (short) connector.number(QUEUE + "topic.replication.factor")));
            }
        }
    }
    /** Whether there is a dead letter queue. */
    public boolean hasQueue() {
        return !topic.isEmpty();
    }
    /** Whether the record goes to the dead letter queue. */
    public boolean isLetter(ProducerRecord<?, ?> record) {
        return record.topic().equals(topic);
    }

    /** Whether failed records are logged. */
    public boolean logs() {
        return connector.is("errors.log.enable", "true");
    }
    /** Whether failed records are skipped. */
    public boolean tolerates() {
        return connector.is("errors.tolerance", "all");
    }
    /** The error that ends a task which does not skip records. */
    public static ConnectException intolerable(RecordFailure failure) {
        return new ConnectException(
                "Tolerance exceeded in error handler: " + failure.getMessage()
                        + "; set errors.tolerance=all to skip such records",
                failure.error);
    }
    /** Reports a sink's record. Its dead letter, if there is a queue, has the consumed bytes. */
    public Optional<ProducerRecord<byte[], byte[]>> report(
            ConsumerRecord<byte[], byte[]> record, RecordFailure failure) {
        Map<String, String> origin = origin(record);
        count(failure, Culprits.of(record), origin);
        return hasQueue()
                ? Optional.of(withContext(
                        new ProducerRecord<>(
                                topic,
                                null,
                                Converters.timestamp(record.timestamp()),
                                record.key(),
                                record.value(),
                                record.headers()),
                        origin,
                        failure))
                : Optional.empty();
    }
    /** Reports a source's record. Its dead letter has bytes as they are and other data as text; none of it if too large. */
    public Optional<ProducerRecord<byte[], byte[]>> report(SourceRecord record, RecordFailure failure) {
        count(failure, Culprits.of(record), record);
        if (!hasQueue()) {
            return Optional.empty();
        }
        if (failure.error instanceof RecordTooLargeException) {
            return Optional.of(withoutData(record, failure));
        }
        ProducerRecord<byte[], byte[]> letter = new ProducerRecord<>(topic, plain(record.key()), plain(record.value()));
        for (var header : record.headers()) {
            letter.headers().add(header.key(), plain(header.value()));
        }
        return Optional.of(withContext(letter, origin(record), failure));
    }

    /** Replaces a dead letter that is too large. It always has the context headers, because nothing else names its record. */
    public ProducerRecord<byte[], byte[]> withoutData(ConsumerRecord<byte[], byte[]> record, RecordFailure failure) {
        return withoutData(origin(record), failure);
    }

    /** Replaces a source's dead letter that is too large. The replacement always has the context headers. */
    public ProducerRecord<byte[], byte[]> withoutData(SourceRecord record, RecordFailure failure) {
        return withoutData(origin(record), failure);
    }

    private ProducerRecord<byte[], byte[]> withoutData(Map<String, String> origin, RecordFailure failure) {
        ProducerRecord<byte[], byte[]> letter = new ProducerRecord<>(topic, new byte[0]);
        addContext(letter, origin, failure);
        letter.headers().add("__connect.errors.data.omitted", "true".getBytes(UTF_8));
        return letter;
    }

    private static Map<String, String> origin(ConsumerRecord<byte[], byte[]> record) {
        return Map.of("topic", record.topic(), "partition", "" + record.partition(), "offset", "" + record.offset());
    }

    private static Map<String, String> origin(SourceRecord record) {
        return Map.of(
                "topic",
                String.valueOf(record.topic()),
                "source.partition",
                String.valueOf(Values.convertToString(null, record.sourcePartition())),
                "source.offset",
                String.valueOf(Values.convertToString(null, record.sourceOffset())));
    }

    /** Counts a dead letter that was not written, and returns the error that ends the task. */
    public ConnectException unwritten(Exception error) {
        scope.meter().add(Measure.DEAD_LETTER_FAILURES, 1);
        return new ConnectException("cannot write to the dead letter topic " + topic + ": " + error, error);
    }

    private static byte @Nullable [] plain(@Nullable Object value) {
        if (value == null) {
            return null;
        }
        return value instanceof byte[] bytes
                ? bytes
                : Values.convertToString(null, value).getBytes(UTF_8);
    }

    private void count(RecordFailure failure, Culprit culprit, Object record) {
        scope.meter().error("At " + culprit.text() + ": " + failure.error);
        if (!tolerates()) {
            scope.memory().blame(culprit);
            if (hasQueue()) {
                scope.memory().wrote();
            }
        }
        scope.meter().add(Measure.ERRORS, 1);
        scope.meter().add(Measure.SKIPPED, tolerates() ? 1 : 0);
        scope.meter().add(Measure.DEAD_LETTERS, hasQueue() ? 1 : 0);
        if (logs()) {
            scope.meter().add(Measure.LOGGED, 1);
            log.error(
                    "task {}: {}{}",
                    scope.spec(),
                    failure.getMessage(),
                    connector.is("errors.log.include.messages", "true") ? "; record " + record : "");
        }
    }

    private ProducerRecord<byte[], byte[]> withContext(
            ProducerRecord<byte[], byte[]> letter, Map<String, String> origin, RecordFailure failure) {
        if (connector.is(QUEUE + "context.headers.enable", "true")) {
            addContext(letter, origin, failure);
        }
        return letter;
    }

    private void addContext(ProducerRecord<byte[], byte[]> letter, Map<String, String> origin, RecordFailure failure) {
        Map<String, String> context = new TreeMap<>(origin);
        context.putAll(Map.of(
                "connector.name",
                connector.name(),
                "task.id",
                "" + scope.spec().task(),
                "stage",
                failure.stage.name(),
                "class.name",
                failure.step.getName(),
                "exception.class.name",
                failure.error.getClass().getName(),
                "exception.message",
                Objects.toString(failure.error.getMessage(), ""),
                "exception.stacktrace",
                Utils.stackTrace(failure.error)));
        context.forEach((name, text) -> letter.headers()
                .add(
                        "__connect.errors." + name,
                        text.substring(0, Math.min(text.length(), MAX_HEADER_CHARS))
                                .getBytes(UTF_8)));
    }
}
