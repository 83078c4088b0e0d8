package io.ottla.clients;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.LongStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListOffsetsOptions;
import org.apache.kafka.clients.admin.ListOffsetsResult;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.MockConsumer;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Partition 0 has an open transaction at offset 1, so its last stable offset is 1 and its high watermark 3. */
class ReadToEndTest {
    private static final TopicPartition BLOCKED = new TopicPartition("state", 0);
    private static final TopicPartition OTHER = new TopicPartition("state", 1);

    private final MockConsumer<byte[], byte[]> consumer = new MockConsumer<>("none");
    private final List<String> applied = new CopyOnWriteArrayList<>();
    private final TopicState state = new TopicState(
            consumer,
            List.of(BLOCKED, OTHER),
            Duration.ZERO,
            record -> applied.add(record.partition() + "@" + record.offset()));

    @BeforeEach
    void openATransaction() {
        consumer.updateBeginningOffsets(Map.of(BLOCKED, 0L, OTHER, 0L));
        consumer.updateEndOffsets(Map.of(BLOCKED, 1L, OTHER, 1L));
        arrives(BLOCKED, 0);
        arrives(OTHER, 0);
    }

    @Test
    void readsWhatWasCommittedBehindTheTransactionHoweverLongThatTakes() {
        arrives(BLOCKED, 2);
        state.readToEnd(admin());
        assertThat(applied).containsExactly("0@0", "1@0", "0@2");
    }

    @Test
    void newRecordsOfAnotherPartitionDoNotPostponeTheTimeout() {
        LongStream.range(1, 1_000).forEach(offset -> arrives(OTHER, offset));
        assertThatThrownBy(() -> state.readToEnd(admin()))
                .hasMessageContainingAll("state-0", "a transaction is still open");
        assertThat(applied).containsExactly("0@0", "1@0", "1@1");
    }

    @Test
    void aReadCanBeCancelled() {
        assertThatThrownBy(() -> state.readToEnd(admin(), () -> !applied.isEmpty()))
                .hasMessageContaining("cancelled");
    }

    @Test
    void theBackgroundReaderWaitsForTheSameEnd() {
        BackgroundReader reader = new BackgroundReader(state, Duration.ofSeconds(60));
        arrives(BLOCKED, 2);
        consumer.schedulePollTask(reader::stop);
        CompletableFuture<List<String>> seen = CompletableFuture.supplyAsync(() -> {
            reader.awaitEnd(admin());
            return List.copyOf(applied);
        });
        reader.run();
        assertThat(seen.join()).containsExactly("0@0", "1@0", "0@2");
        assertThat(consumer.closed()).isTrue();
    }

    private void arrives(TopicPartition partition, long offset) {
        consumer.schedulePollTask(
                () -> consumer.addRecord(new ConsumerRecord<>("state", partition.partition(), offset, null, null)));
    }

    private static Admin admin() {
        return (Admin) Proxy.newProxyInstance(
                Admin.class.getClassLoader(), new Class<?>[] {Admin.class}, (admin, method, arguments) -> {
                    boolean stable =
                            ((ListOffsetsOptions) arguments[1]).isolationLevel() == IsolationLevel.READ_COMMITTED;
                    return new ListOffsetsResult(Map.of(BLOCKED, end(stable ? 1 : 3), OTHER, end(1)));
                });
    }

    private static KafkaFuture<ListOffsetsResult.ListOffsetsResultInfo> end(long offset) {
        return KafkaFuture.completedFuture(new ListOffsetsResult.ListOffsetsResultInfo(offset, -1, Optional.empty()));
    }
}
