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
        assertThat(progress.unwritten()).isEqualTo(Map.of("db", 3));
    }

    @Test
    void aPluginThatWaitsInItsPollGetsItsSharedOffsetCommittedOneIntervalLater() {
        write(1, 2);

        assertThat(progress.take()).isEmpty();
        assertThat(progress.take()).isEqualTo(Map.of("db", 1));
        assertThat(progress.take()).isEmpty();
    }

    private void write(int offset, int records) {
        IntStream.range(0, records).forEach(record -> progress.acknowledge(progress.submit("db", offset)));
    }
}
