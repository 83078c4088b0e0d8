package io.ottla.connect.offsets.state;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Records that share an offset, as Debezium's rows of one page do (safety rule P6). */
class SharedOffsetsTest {
    private final SourceProgress<String, Integer> progress = new SourceProgress<>();

    private record Polled(int offset, SourceProgress.Ticket<String, Integer> ticket) {}

    @Test
    void noCommitCoversAPolledRecordThatIsNotWrittenAndTheLastOneCoversAll() {
        for (int seed = 0; seed < 500; seed++) {
            Random random = new Random(seed);
            SourceProgress<String, Integer> source = new SourceProgress<>();
            List<Polled> unwritten = new ArrayList<>();
            Map<String, Integer> stored = new HashMap<>(Map.of("db", 0));
            int offset = 0;
            for (int poll = 0; poll < 30; poll++) {
                for (int record = 0, count = 1 + random.nextInt(20); record < count; record++) {
                    offset += record == 0 || random.nextInt(6) == 0 ? 1 : 0;
                    unwritten.add(new Polled(offset, source.submit("db", offset)));
                }
                for (int acks = random.nextInt(unwritten.size() + 1); acks > 0; acks--) {
                    source.acknowledge(unwritten
                            .remove(random.nextInt(Math.min(3, unwritten.size())))
                            .ticket());
                }
                stored.putAll(random.nextBoolean() ? source.take() : Map.of());
                assertThat(unwritten).as("seed %d", seed).allMatch(record -> record.offset() > stored.get("db"));
            }
            unwritten.forEach(record -> source.acknowledge(record.ticket()));
            source.rest();
            stored.putAll(source.take());
            assertThat(stored).as("seed %d", seed).containsEntry("db", offset);
        }
    }

    @Test
    void aSharedOffsetWaitsForTheNextPollAndTheOneBeforeItIsCommitted() {
        write(1, 2);
        write(2, 50);
        assertThat(progress.take()).isEqualTo(Map.of("db", 1));

        write(2, 50);
        assertThat(progress.take()).isEmpty();
        progress.submit("db", 3);
        assertThat(progress.take()).isEqualTo(Map.of("db", 2));
    }

    @Test
    void aSharedOffsetOutlastsAPauseOfAnyLength() {
        write(1, 2);

        assertThat(progress.take()).isEmpty();
        assertThat(progress.take()).isEmpty();
        progress.rest();
        assertThat(progress.take()).isEqualTo(Map.of("db", 1));
        assertThat(progress.take()).isEmpty();
    }

    @Test
    void noCommitCoversARecordOfALaterPollInAnyPartition() {
        for (int seed = 0; seed < 500; seed++) {
            Random random = new Random(seed);
            SourceProgress<Integer, Integer> source = new SourceProgress<>();
            Map<Integer, Integer> offsets = new HashMap<>(Map.of(0, 1, 1, 1));
            Map<Integer, Integer> stored = new HashMap<>();
            // Each partition begins with two records of one offset.
            List.of(0, 0, 1, 1).forEach(partition -> source.acknowledge(source.submit(partition, 1)));
            for (int poll = 0; poll < 200; poll++) {
                int partition = random.nextInt(2);
                int offset = offsets.merge(partition, random.nextInt(4) == 0 ? 1 : 0, Integer::sum);
                assertThat(offset).as("seed %d", seed).isGreaterThan(stored.getOrDefault(partition, 0));
                source.acknowledge(source.submit(partition, offset));
                for (int commits = random.nextInt(3); commits > 0; commits--) {
                    stored.putAll(source.take());
                }
            }
            source.rest();
            stored.putAll(source.take());
            assertThat(stored).as("seed %d", seed).isEqualTo(offsets);
        }
    }

    @Test
    void aFirstRecordWaitsUntilAnotherPollHasEndedOrBlocks() {
        write(1, 1);
        progress.endPoll();
        assertThat(progress.take()).isEmpty();

        progress.endPoll();
        assertThat(progress.take()).isEqualTo(Map.of("db", 1));
    }

    @Test
    void anOffsetThatTurnsOutToBeSharedIsTakenBackUntilItsLastRecord() {
        progress.startAt("db", 0);
        write(1, 1);
        assertThat(progress.take()).isEqualTo(Map.of("db", 1));

        var second = progress.submit("db", 1);
        assertThat(progress.take()).isEqualTo(Map.of("db", 0));

        progress.acknowledge(second);
        progress.rest();
        assertThat(progress.take()).isEqualTo(Map.of("db", 1));
    }

    @Test
    void aTransactionEndsInsideNoGroupOfAnyPartitionUnlessThatIsSplit() {
        var tickets = List.of(
                progress.submit("a", 1),
                progress.submit("b", 1),
                progress.submit("c", 1),
                progress.submit("b", 1),
                progress.submit("c", 1),
                progress.submit("b", 2));
        assertThat(progress.countWholeGroups(tickets)).isEqualTo(1);

        progress.split(tickets.get(2));
        assertThat(progress.countWholeGroups(tickets)).isEqualTo(5);

        progress.rest();
        assertThat(progress.countWholeGroups(tickets)).isEqualTo(6);
    }

    private void write(int offset, int records) {
        IntStream.range(0, records).forEach(record -> progress.acknowledge(progress.submit("db", offset)));
    }
}
