package io.ottla.streams.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.TransactionState;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.streams.KafkaStreams;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.errors.LogAndContinueExceptionHandler;
import org.apache.kafka.streams.errors.LogAndContinueProcessingExceptionHandler;
import org.apache.kafka.streams.errors.ProcessorStateException;
import org.apache.kafka.streams.kstream.Consumed;
import org.apache.kafka.streams.kstream.JoinWindows;
import org.apache.kafka.streams.kstream.Joined;
import org.apache.kafka.streams.kstream.KStream;
import org.apache.kafka.streams.kstream.Materialized;
import org.apache.kafka.streams.kstream.Suppressed;
import org.apache.kafka.streams.kstream.Suppressed.BufferConfig;
import org.apache.kafka.streams.state.Stores;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("nodes")
@Tag("part:streams")
class ErrorHandlersTest extends OnCluster {
    private final StreamsBuilder builder = new StreamsBuilder();

    @BeforeEach
    void createOutputs() {
        createTopic(id + "-out");
        createTopic(id + "-dead");
        settings.put("errors.dead.letter.queue.topic.name", id + "-dead");
        write("bad", "1234");
    }

    private void assertDeadLetter() {
        var letter = firstRecord(id + "-dead");
        assertThat(letter.value()).isEqualTo("bad");
        assertThat(letter.headers().lastHeader("__streams.errors.offset").value())
                .isEqualTo(new byte[] {'0'});
    }

    private void assertSkipped() {
        start(builder);
        assertDeadLetter();
        assertThat(firstRecord(id + "-out").key()).isEqualTo("1234");
    }

    @Test
    void anUnreadableRecordIsSkipped() {
        settings.put("deserialization.exception.handler", LogAndContinueExceptionHandler.class);
        builder.stream(id, Consumed.with(Serdes.String(), Serdes.Integer()))
                .mapValues(value -> value.toString())
                .to(id + "-out");
        assertSkipped();
    }

    @Test
    void theRecordBeforeAnUnreadableOneIsNeitherProcessedNorCommitted() throws Exception {
        createTopic(id + "-in");
        writeTo(id + "-in", "1234", "bad");
        List<String> seen = new CopyOnWriteArrayList<>();
        builder.stream(id + "-in", Consumed.with(Serdes.String(), Serdes.Integer()))
                .foreach((key, value) -> seen.add(key));
        start(builder);
        assertThat(failure.get()).hasMessageContaining("deserialization");
        assertThat(seen).isEmpty();
        assertThat(committed(id + "-in")).isLessThan(1);
    }

    @Test
    void aRecordThatFailsAProcessorIsSkipped() {
        settings.put("processing.exception.handler", LogAndContinueProcessingExceptionHandler.class);
        builder.<String, String>stream(id)
                .filter((key, value) -> Integer.parseInt(value) > 0)
                .to(id + "-out");
        assertSkipped();
    }

    @Test
    void aStoreFailureIsNotSkipped() throws Exception {
        settings.put("processing.exception.handler", LogAndContinueProcessingExceptionHandler.class);
        builder.stream(id).foreach((key, value) -> {
            throw new ProcessorStateException("disk full");
        });
        start(builder);
        assertThat(failure.get()).hasMessageContaining("disk full");
    }

    private void failWithLargeRecord() throws Exception {
        builder.stream(id)
                .flatMapValues(value -> List.of("x".repeat(2 << 20), "small"))
                .to(id + "-out");
        start(builder);
        assertThat(failure.get()).hasMessageContaining("partition 0, offset 0");
    }

    @Test
    void aRejectedRecordBecomesADeadLetter() throws Exception {
        failWithLargeRecord();
        assertDeadLetter();
    }

    @Test
    void aRejectedRecordInATransactionNamesItsSource() throws Exception {
        settings.put("processing.guarantee", "exactly_once_v2");
        failWithLargeRecord();
    }

    @Test
    void closingTheOutputAbortsItsTransaction() {
        settings.put("processing.guarantee", "exactly_once_v2");
        settings.put("transaction.timeout.ms", 600_000);
        builder.<String, String>stream(id)
                .peek((key, value) -> {
                    if (key.equals("1234")) {
                        assertThat(firstRecord(id + "-out").key()).isEqualTo("bad");
                        throw new IllegalStateException("planned failure");
                    }
                })
                .to(id + "-out");
        start(builder);
        await(() -> admin.listTransactions().all().get().stream()
                .anyMatch(found ->
                        found.transactionalId().startsWith(id) && found.state() == TransactionState.COMPLETE_ABORT));
    }

    /** The value of a record is its timestamp. */
    private KStream<String, String> buffered(String buffer) {
        Consumed<String, String> timed = Consumed.with((record, previous) -> Long.parseLong((String) record.value()));
        Duration wait = Duration.ofMillis(10);
        settings.put("__emit.interval.ms.kstreams.outer.join.spurious.results.fix__", 0);
        createTopic(id + "-in");
        createTopic(id + "-other");
        return switch (buffer) {
            case "grace" ->
                builder.stream(id + "-in", timed)
                        .leftJoin(
                                builder.table(
                                        id + "-other",
                                        Materialized.<String, String>as(
                                                Stores.persistentVersionedKeyValueStore("t", Duration.ofDays(1)))),
                                (value, row) -> value,
                                Joined.<String, String, String>as("j").withGracePeriod(wait));
            case "outer" ->
                builder.stream(id + "-in", timed)
                        .leftJoin(
                                builder.stream(id + "-other", timed),
                                (value, other) -> value,
                                JoinWindows.ofTimeDifferenceWithNoGrace(wait));
            default ->
                builder.table(id + "-in", timed)
                        .suppress(Suppressed.untilTimeLimit(wait, BufferConfig.unbounded()))
                        .toStream();
        };
    }

    @ParameterizedTest
    @ValueSource(strings = {"grace", "outer", "suppress"})
    void aRecordStaysInItsBufferIfTheBrokerRefusesItsResult(String buffer) throws Exception {
        NewTopic small = new NewTopic(id + "-small", 1, (short) 1).configs(Map.of("max.message.bytes", "1000"));
        Brokers.await(admin.createTopics(List.of(small)).all());
        // The cache of the table keeps the result until the commit.
        buffered(buffer)
                .toTable(Materialized.as("results"))
                .toStream()
                .mapValues(value -> failure.isDone() ? value : value.repeat(1000))
                .to(small.name());
        KafkaStreams refused = start(builder);
        writeTo(id + "-in", "100");
        await(() -> committed(id + "-in") == 1);
        writeTo(id + "-in", "200");
        assertThat(failure.get()).hasMessageContaining(small.name());
        refused.close();

        start(builder);
        await(() -> committed(id + "-in") == 2);
        writeTo(small.name(), "nothing came");
        assertThat(firstRecord(small.name()).value()).isEqualTo("100");
    }
}
