package io.ottla.connect.sink;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;

class OpenTransactionsTest {
    private static final TopicPartition PARTITION = new TopicPartition("t", 0);
    private static final long MINUTE_MS = 60_000;

    private final OpenTransactions transactions = new OpenTransactions();

    @Test
    void onlyATransactionThatOutlastsTheLongestTimeoutIsAStall() {
        transactions.waitsAt(Map.of(PARTITION, 3L), 10, 0);
        transactions.waitsAt(Map.of(PARTITION, 3L), 70, 15 * MINUTE_MS);
        assertThat(transactions.isCaughtUp(70, 15 * MINUTE_MS)).isTrue();
        assertThat(transactions.isCaughtUp(70, 16 * MINUTE_MS)).isFalse();
        assertThat(transactions.oldest().orElseThrow()).contains("t-0 from offset 3 on");

        transactions.waitsAt(Map.of(PARTITION, 74L), 5, 16 * MINUTE_MS);
        assertThat(transactions.isCaughtUp(5, 17 * MINUTE_MS)).isTrue();
    }

    @Test
    void aTransactionHidesNoOtherLag() {
        transactions.waitsAt(Map.of(PARTITION, 3L), 70, 0);

        assertThat(transactions.isCaughtUp(71, 0)).isFalse();
        assertThat(transactions.isCaughtUp(SinkLag.UNKNOWN, 0)).isFalse();
    }
}
