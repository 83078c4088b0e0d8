package io.ottla.storage.producer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.storage.append.AppendOrigin;
import io.ottla.storage.append.Rejection;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.stream.LongStream;
import java.util.zip.CRC32C;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Producers of which little is known: none of their batches, or only those that a coordinator wrote for them. */
class ProducerStatesTest {
    private static final SequenceCheck ACCEPTED = new SequenceCheck.Accepted();

    private final ProducerStates producers = new ProducerStates(2);

    @Test
    void aMarkerOfNoOpenTransactionIsAcceptedAndAbortsNothing() {
        assertThat(producers.check(abort(7), AppendOrigin.COORDINATOR)).isEqualTo(ACCEPTED);
        assertThat(producers.abortedBy(abort(7))).isEmpty();

        producers.append(abort(7));

        assertThat(producers.abortedBy(abort(7))).isEmpty();
    }

    @Test
    void afterAMarkerAloneTheSequenceBeginsWithZero() {
        producers.append(abort(7));

        assertThat(producers.check(batch(7, 0, 0, false), AppendOrigin.CLIENT)).isEqualTo(ACCEPTED);
        assertThat(producers.check(batch(7, 0, 1, false), AppendOrigin.CLIENT))
                .isInstanceOf(SequenceCheck.Refused.class);
    }

    @Test
    void batchesOfACoordinatorHaveNoSequenceAndAreNeverDuplicates() {
        SequencedBatch offsets = batch(7, 0, -1, true);
        producers.append(offsets);

        assertThat(producers.check(offsets, AppendOrigin.COORDINATOR)).isEqualTo(ACCEPTED);
        assertThat(producers.check(batch(7, 0, 0, true), AppendOrigin.CLIENT)).isEqualTo(ACCEPTED);
    }

    @Test
    void aProducerWithoutAnEpochMayBeginAnywhere() {
        producers.append(batch(7, -1, -1, false));

        assertThat(producers.check(batch(7, 0, 42, false), AppendOrigin.CLIENT)).isEqualTo(ACCEPTED);
    }

    @Test
    void aTransactionIsOpenOnlyInItsEpoch() {
        producers.append(batch(7, 3, 0, true));
        producers.append(batch(8, 3, 0, false));

        assertThat(producers.inTransaction(7, (short) 3)).isTrue();
        assertThat(producers.inTransaction(7, (short) 4)).isFalse();
        assertThat(producers.inTransaction(8, (short) 3)).isFalse();
        assertThat(producers.inTransaction(9, (short) 3)).isFalse();
    }

    @ParameterizedTest
    @EnumSource(names = {"CLIENT", "TRANSACTION_2_CLIENT", "COORDINATOR"})
    void aLaterTransactionWaitsForTheMarkerOfTheOpenOne(AppendOrigin origin) {
        producers.append(batch(7, 0, 0, true));

        assertThat(producers.check(batch(7, 1, 0, true), origin))
                .isInstanceOfSatisfying(
                        SequenceCheck.Refused.class,
                        refused -> assertThat(refused.reason()).isEqualTo(Rejection.INVALID_TXN_STATE));

        producers.append(abort(7));
        assertThat(producers.check(batch(7, 1, 0, true), origin)).isEqualTo(ACCEPTED);
    }

    @Test
    void aProducerExpiresAfterExactlyItsSilence() {
        producers.append(batch(7, 0, 0, false));

        producers.expire(999, 1_000);
        assertThat(producers.knows(7)).isTrue();
        producers.expire(1_000, 1_000);
        assertThat(producers.knows(7)).isFalse();
    }

    @Test
    void theBoundGivesWayToOpenTransactions() {
        LongStream.range(0, 3).forEach(producer -> producers.append(batch(producer, 0, 0, true)));

        assertThat(producers.summaries()).hasSize(3);
    }

    @Test
    void aDamagedSnapshotRestoresNothing() {
        ProducerStates before = new ProducerStates(2);
        before.append(batch(7, 0, 0, false));

        for (ByteBuffer damaged : List.of(
                before.snapshot().limit(9),
                before.snapshot().putShort(0, (short) 2),
                before.snapshot().put(20, (byte) 1),
                withCount(before.snapshot(), -1),
                withCount(before.snapshot(), 2))) {
            assertThat(producers.restore(damaged)).isFalse();
        }
        assertThat(producers.isEmpty()).isTrue();
        assertThat(producers.restore(withCount(before.snapshot(), 1))).isTrue();
    }

    @Test
    void thereIsNoNewestOfNoBatches() {
        assertThatThrownBy(new ProducerEntry(1)::newest).isInstanceOf(IllegalStateException.class);
    }

    private static ByteBuffer withCount(ByteBuffer snapshot, int count) {
        CRC32C crc = new CRC32C();
        crc.update(snapshot.putInt(6, count).duplicate().position(6));
        return snapshot.putInt(2, (int) crc.getValue());
    }

    private static SequencedBatch batch(long producerId, int epoch, int sequence, boolean transactional) {
        return new SequencedBatch(
                producerId, (short) epoch, sequence, sequence, producerId, producerId, 0, transactional);
    }

    private static TransactionMarker abort(long producerId) {
        return new TransactionMarker(producerId, (short) 0, 1, false, 100, 0);
    }

    @Test
    void aProducerOfOldTimestampsIsNotSilentWhileItWrites() {
        producers.setTime(5_000);
        producers.append(batch(7, 0, 0, false));

        producers.expire(5_999, 1_000);
        assertThat(producers.knows(7)).isTrue();
        producers.expire(6_000, 1_000);
        assertThat(producers.knows(7)).isFalse();
    }
}
