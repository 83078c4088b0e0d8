package io.ottla.records.search;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.LongStream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.MockConsumer;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;

class ConsumerRangesTest {
    private static final TopicPartition PARTITION = new TopicPartition("orders", 0);

    private final Log log = new Log();
    private final RangeReader reader = RangeReader.of(log);

    /** Of each ten offsets, the last three have no record. A poll passes 500 offsets. */
    private static final class Log extends MockConsumer<byte[], byte[]> {
        private long polled;

        Log() {
            super("none");
        }

        static List<Long> offsets(long from, long until) {
            return LongStream.range(from, until)
                    .filter(offset -> offset % 10 < 7)
                    .boxed()
                    .toList();
        }

        @Override
        public synchronized ConsumerRecords<byte[], byte[]> poll(Duration timeout) {
            long from = position(PARTITION);
            seek(PARTITION, from + 500);
            polled += 500;
            List<ConsumerRecord<byte[], byte[]>> records = offsets(from, from + 500).stream()
                    .map(offset -> new ConsumerRecord<>("orders", 0, offset, new byte[0], new byte[10]))
                    .toList();
            return new ConsumerRecords<>(Map.of(PARTITION, records), Map.of());
        }
    }

    /** Reads a range with a visitor that takes at most so many records, and returns the offset that was reached. */
    private long readAndCheck(Range range, int most) {
        List<Long> seen = new ArrayList<>();
        long reached = reader.read(
                        Map.of(PARTITION, range),
                        record -> seen.size() < most && seen.add(record.offset()),
                        () -> false)
                .get(PARTITION);

        assertThat(seen).isEqualTo(Log.offsets(range.from(), reached));
        assertThat(seen)
                .hasSize(Math.min(most, Log.offsets(range.from(), range.until()).size()));
        assertThat(reached).isBetween(range.from(), range.until());
        return reached;
    }

    @Test
    void readsThatContinueEachOtherPollNoOffsetTwice() {
        Random random = new Random(1);
        long reached = 0;
        for (int read = 0; read < 1_000; read++) {
            reached = readAndCheck(new Range(reached, reached + 1 + random.nextInt(700)), random.nextInt(600));
        }
        assertThat(log.polled).isLessThan(reached + reached / 100);
    }

    @Test
    void aReadElsewhereGetsNoneOfTheKeptRecords() {
        Random random = new Random(2);
        for (int read = 0; read < 1_000; read++) {
            long from = random.nextInt(30);
            readAndCheck(new Range(from, from + 1 + random.nextInt(30)), random.nextInt(30));
        }
    }
}
