package io.ottla.storage;

import static io.ottla.storage.Fixture.NOW;
import static io.ottla.storage.Fixture.idempotent;
import static io.ottla.storage.Fixture.transactional;
import static io.ottla.storage.ProducerMemory.IDLE_MS;
import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.limits.heap.HeapAccount;
import io.ottla.limits.heap.HeapShare;
import io.ottla.limits.heap.Holder;
import io.ottla.storage.append.AppendContext;
import io.ottla.storage.append.AppendResult;
import io.ottla.storage.append.Rejection;
import io.ottla.storage.config.LogConfig;
import io.ottla.storage.config.LogDirectoryOptions;
import io.ottla.storage.directory.LogDirectory;
import io.ottla.storage.partition.PartitionLog;
import io.ottla.storage.producer.ProducerStateSummary;
import io.ottla.storage.producer.ProducerStates;
import io.ottla.storage.simulated.InMemoryDisk;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.junit.jupiter.api.Test;

/** A node with room for 40,000 producers, and a program that makes a new one for each record (safety rule P2). */
class ProducerMemoryTest {
    private static final int MOST = 40_000;
    private static final long HEAP_BYTES = 64 << 20;
    private static final long DAY_MS = 86_400_000;

    private final InMemoryDisk disk = new InMemoryDisk();
    private final HeapAccount heap = withRoomFor(MOST);
    private final LogDirectory directory = directory(heap);
    private final List<PartitionLog> flooded = IntStream.range(0, 10)
            .mapToObj(number -> open(directory, "alice", number))
            .toList();
    private long nextId = 1;

    @Test
    void refusesNewProducersOnlyOfTheLargeTopicAndForgetsNoActiveOne() {
        fillToTheLimit();
        flooded.forEach(log -> log.expireProducers(NOW + IDLE_MS - 1, DAY_MS));

        assertThat(writesAnew(flooded.get(0), NOW)).isFalse();
        assertThat(append(flooded.get(0), idempotent(1, 0, 0, "v"), NOW))
                .isInstanceOfSatisfying(
                        AppendResult.Appended.class,
                        again -> assertThat(again.duplicate()).isTrue());
        assertThat(append(flooded.get(0), idempotent(1, 0, 1, "v"), NOW)).isInstanceOf(AppendResult.Appended.class);
        PartitionLog other = open(directory, "bob", 0);
        assertThat(IntStream.range(0, 300)).allMatch(any -> writesAnew(other, NOW));
    }

    @Test
    void producersThatGoOnWritingOverrunNoHeap() {
        fillToTheLimit();
        heap.add(new Holder(HeapShare.GROUPS, "others"), HEAP_BYTES / 32);

        for (int sequence = 1; sequence < 5; sequence++) {
            for (long id = 1; id < nextId; id++) {
                append(flooded.get((int) (id - 1) % flooded.size()), idempotent(id, 0, sequence, "v"), NOW);
            }
        }

        assertThat(heap.held()).isBetween(HEAP_BYTES / 16 * 11 - 24, HEAP_BYTES / 16 * 11);
        assertThat(writesAnew(open(directory, "bob", 0), NOW)).isTrue();
    }

    @Test
    void idleProducersMakeWayButNoneInATransactionAndNoneThatWritesOldTimestamps() {
        PartitionLog log = flooded.get(0);
        append(log, transactional(1_000_000, 0, 0, "t"), NOW);
        fillToTheLimit();
        append(log, idempotent(1, 0, 1, "v"), NOW + 1);

        log.expireProducers(NOW + IDLE_MS, DAY_MS);

        assertThat(log.producers()).extracting(ProducerStateSummary::producerId).containsExactly(1_000_000L, 1L);
        assertThat(log.producerMemory().count()).isEqualTo(2);
        assertThat(log.producerMemory().oldestTransactionMs()).isEqualTo(NOW);
        assertThat(writesAnew(flooded.get(1), NOW + IDLE_MS)).isTrue();
    }

    @Test
    void theLongestIdleGoFirstAndNoneWhileTheHeapHasRoom() {
        HeapAccount roomy = new HeapAccount(1 << 30);
        PartitionLog log = open(LogDirectory.open(disk, Path.of("/roomy"), options(roomy)), "alice", 0);
        long hourMs = DAY_MS / 24;
        IntStream.range(0, 12).forEach(hour -> writesAnew(log, NOW + hour * hourMs));
        log.expireProducers(NOW + 12 * hourMs, DAY_MS);
        assertThat(log.producers()).hasSize(12);

        roomy.add(new Holder(HeapShare.GROUPS, "others"), roomy.heapBytes() / 32 * 15 - roomy.held());
        log.expireProducers(NOW + 12 * hourMs, DAY_MS);

        assertThat(log.producers()).extracting(ProducerStateSummary::producerId).containsExactly(12L);
    }

    @Test
    void aLogThatIsClosedGivesItsPartBack() {
        fillToTheLimit();
        append(flooded.get(0), idempotent(1, 0, 1, "v"), NOW);

        flooded.subList(0, 5).forEach(PartitionLog::close);
        flooded.subList(5, 10).forEach(PartitionLog::abandon);

        assertThat(heap.used(HeapShare.PRODUCERS)).isZero();
    }

    @Test
    void aFollowerKeepsAllActiveProducersBeyondTheLimit() {
        PartitionLog follower = flooded.get(0);
        for (int offset = 0; offset < 2 * MOST; offset++) {
            MemoryRecords batch = idempotent(offset, 0, 0, "v");
            batch.batches().iterator().next().setLastOffset(offset);
            batch.batches().iterator().next().setPartitionLeaderEpoch(1);
            follower.appendAsFollower(batch, 1, NOW);
        }

        assertThat(follower.producers()).hasSize(2 * MOST);
    }

    @Test
    void producersThatWereLoadedCountAsActiveWhateverTheirTimestamps() {
        fillToTheLimit();
        directory.close();
        PartitionLog log = directory(withRoomFor(0))
                .openLog(new TopicPartition("alice", 0), Fixture.TOPIC_ID, LogConfig.DEFAULT, NOW + 2 * IDLE_MS);

        log.expireProducers(NOW + 3 * IDLE_MS - 1, DAY_MS);
        assertThat(log.producers()).hasSize(MOST / 10);

        log.expireProducers(NOW + 3 * IDLE_MS, DAY_MS);
        assertThat(log.producers()).isEmpty();
    }

    @Test
    void aHeapThatWouldBeOverrunLoadsOnlyWhatFitsAndSaysSo() {
        fillToTheLimit();
        directory.close();
        HeapAccount overrun = withRoomFor(5_000 - HEAP_BYTES / 16 * 3 / ProducerStates.PRODUCER_BYTES);
        LogDirectory smaller = directory(overrun);

        assertThat(IntStream.range(0, 3)
                        .map(number ->
                                open(smaller, "alice", number).producers().size()))
                .containsExactly(4_000, 1_000, 8);
        assertThat(overrun.recentRefusal()).contains("to keep all producers of alice");
    }

    private static HeapAccount withRoomFor(long producers) {
        HeapAccount heap = new HeapAccount(HEAP_BYTES);
        heap.add(
                new Holder(HeapShare.GROUPS, "others"),
                heap.limit() - heap.held() - producers * ProducerStates.PRODUCER_BYTES);
        return heap;
    }

    private void fillToTheLimit() {
        int taken = 0;
        while (taken <= MOST && writesAnew(flooded.get(taken % flooded.size()), NOW)) {
            taken++;
        }
        assertThat(taken).isBetween(MOST - 1, MOST);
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

    private static LogDirectoryOptions options(HeapAccount heap) {
        return new LogDirectoryOptions(100, 100_000, heap, false);
    }

    private LogDirectory directory(HeapAccount account) {
        return LogDirectory.open(disk, Fixture.ROOT, options(account));
    }

    private static PartitionLog open(LogDirectory directory, String topic, int number) {
        return directory.openLog(new TopicPartition(topic, number), Fixture.TOPIC_ID, LogConfig.DEFAULT, NOW);
    }
}
