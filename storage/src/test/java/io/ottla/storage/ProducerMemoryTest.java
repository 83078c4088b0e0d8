package io.ottla.storage;

import static io.ottla.storage.Fixture.NOW;
import static io.ottla.storage.Fixture.idempotent;
import static io.ottla.storage.Fixture.transactional;
import static io.ottla.storage.ProducerMemory.IDLE_MS;
import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.storage.append.AppendContext;
import io.ottla.storage.append.AppendResult;
import io.ottla.storage.append.Rejection;
import io.ottla.storage.config.LogConfig;
import io.ottla.storage.directory.LogDirectory;
import io.ottla.storage.producer.ProducerStateSummary;
import io.ottla.storage.simulated.InMemoryDisk;
import java.util.List;
import java.util.stream.IntStream;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.junit.jupiter.api.Test;

/** A node with room for 20,000 producers, and a program that makes a new one for each record (safety rule X1). */
class ProducerMemoryTest {
    private static final int MOST = 20_000;
    private static final int CROWDED = 15_000;
    private static final long DAY_MS = 86_400_000;

    private final InMemoryDisk disk = new InMemoryDisk();
    private final ProducerMemory memory = new ProducerMemory(MOST * 350L);
    private final LogDirectory directory = directory(memory);
    private final List<PartitionLog> flooded =
            IntStream.range(0, 10).mapToObj(number -> open(directory, number)).toList();
    private long nextId = 1;

    @Test
    void refusesNewProducersOnlyWhereThereAreManyAndForgetsNoActiveOne() {
        assertThat(flood(NOW)).isEqualTo(CROWDED);

        assertThat(memory.lastShortage())
                .map(ProducerMemory.Shortage::producers)
                .contains(1_500);
        assertThat(append(flooded.get(0), idempotent(1, 0, 0, "v"), NOW))
                .isInstanceOfSatisfying(
                        AppendResult.Appended.class,
                        again -> assertThat(again.duplicate()).isTrue());
        assertThat(append(flooded.get(0), idempotent(1, 0, 1, "v"), NOW)).isInstanceOf(AppendResult.Appended.class);
        PartitionLog other = open(directory, 10);
        assertThat(IntStream.range(0, 15)).allMatch(any -> writesAnew(other, NOW));
    }

    @Test
    void idleProducersMakeWayButNoneInATransactionAndNoneThatWritesOldTimestamps() {
        PartitionLog log = flooded.get(0);
        append(log, transactional(1_000_000, 0, 0, "t"), NOW);
        flood(NOW);
        append(log, idempotent(1, 0, 1, "v"), NOW + 1);

        assertThat(writesAnew(log, NOW + IDLE_MS - 1)).isFalse();
        assertThat(writesAnew(log, NOW + IDLE_MS)).isTrue();
        assertThat(log.producers())
                .extracting(ProducerStateSummary::producerId)
                .containsExactlyInAnyOrder(1_000_000L, 1L, nextId - 1);
    }

    @Test
    void aLogThatIsIdleOrClosedGivesItsPartBack() {
        flood(NOW);
        flooded.get(0).expireProducers(NOW + IDLE_MS, DAY_MS);
        flooded.get(1).expireProducers(NOW + IDLE_MS, DAY_MS);
        flooded.get(2).close();
        flooded.get(3).abandon();

        PartitionLog other = open(directory, 10);
        assertThat(flooded.get(1).producers()).as("kept while there is room").hasSize(1_500);
        assertThat(IntStream.range(0, MOST)
                        .filter(any -> writesAnew(other, NOW + IDLE_MS))
                        .count())
                .isEqualTo(4_500);
    }

    @Test
    void aFollowerForgetsItsOldestProducersOnlyBeyondTheBound() {
        PartitionLog follower = flooded.get(0);
        for (int offset = 0; offset < MOST + 100; offset++) {
            MemoryRecords batch = idempotent(offset, 0, 0, "v");
            batch.batches().iterator().next().setLastOffset(offset);
            batch.batches().iterator().next().setPartitionLeaderEpoch(1);
            follower.appendAsFollower(batch, 1, NOW);
        }

        assertThat(follower.producers()).hasSize(MOST);
        assertThat(follower.knowsProducer(99)).isFalse();
        assertThat(follower.knowsProducer(100)).isTrue();
        assertThat(memory.lastShortage()).isPresent();
    }

    @Test
    void aSmallerHeapLoadsOnlyWhatFitsAndAFewForEachLog() {
        flood(NOW);
        directory.close();

        LogDirectory smaller = directory(new ProducerMemory(2_000 * 350L));
        assertThat(IntStream.range(0, 3)
                        .map(number -> open(smaller, number).producers().size()))
                .containsExactly(1_500, 500, 8);
    }

    /** Returns how many producers were taken before the first refusal. */
    private int flood(long nowMs) {
        int taken = 0;
        while (taken <= MOST && writesAnew(flooded.get(taken % flooded.size()), nowMs)) {
            taken++;
        }
        return taken;
    }

    private boolean writesAnew(PartitionLog log, long nowMs) {
        AppendResult result = append(log, idempotent(nextId++, 0, 0, "v"), nowMs);
        if (result instanceof AppendResult.Rejected rejected) {
            assertThat(rejected.reason()).isEqualTo(Rejection.TOO_MANY_PRODUCERS);
        }
        return result instanceof AppendResult.Appended;
    }

    private static AppendResult append(PartitionLog log, MemoryRecords records, long nowMs) {
        return log.appendAsLeader(records, AppendContext.client(1, nowMs));
    }

    private LogDirectory directory(ProducerMemory producers) {
        return LogDirectory.open(disk, Fixture.ROOT, new LogDirectoryOptions(100, 100_000, producers, false));
    }

    private static PartitionLog open(LogDirectory directory, int number) {
        return directory.openLog(new TopicPartition("orders", number), Fixture.TOPIC_ID, LogConfig.DEFAULT, NOW);
    }
}
