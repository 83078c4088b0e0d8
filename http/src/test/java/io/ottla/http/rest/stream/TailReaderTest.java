package io.ottla.http.rest.stream;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.clients.ClusterClients;
import io.ottla.http.rest.LonePeer;
import io.ottla.http.rest.settings.RestSettings;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.apache.kafka.common.record.TimestampType;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The shared reader on the test's thread; each step of a test runs in one poll. */
@Timeout(60)
class TailReaderTest {
    private static final TopicPartition QUIET = new TopicPartition("quiet", 0);
    private static final TopicPartition A = new TopicPartition("busy", 0);
    private static final TopicPartition B = new TopicPartition("busy", 1);

    private final ReaderPool pool =
            new ReaderPool(RestSettings.of(ClusterClients.anonymous("not an address"), new LonePeer()));
    private final ScriptedReader records = new ScriptedReader();
    private final TailReader reader = new TailReader(pool, records);
    private final Feed quiet = feed(0, QUIET);

    @Test
    void allStreamsGoOnAfterASlowOneLeftInTheMiddleOfAPoll() {
        reader.add(feed(0, A, B));
        Feed caughtUp = feed(400, A, B);

        run(() -> write(0, 400, A, B), () -> reader.add(caughtUp), () -> {
            write(400, 401, A, B);
            write(0, 1, QUIET);
        });

        assertThat(taken(caughtUp)).containsExactlyInAnyOrder("busy-0@400", "busy-1@400");
        assertThat(taken(quiet)).containsExactly("quiet-0@0");
    }

    @Test
    void aFailureThatCannotHealEndsTheStreams() {
        run(() -> {
            throw new KafkaException("a record is corrupt");
        });

        assertThat(quiet.isExhausted()).isTrue();
    }

    @Test
    void aStreamOfOneKeyWaitsUntilTheOtherKeysAreCharged() {
        Cursor cursor = new Cursor(A, 0, Long.MAX_VALUE);
        Feed rare = new Feed(
                pool,
                "User:a",
                List.of(cursor),
                new Selection(IsolationLevel.READ_COMMITTED, Optional.of(new byte[] {1}), Optional.empty()));
        AtomicInteger told = new AtomicInteger();
        rare.listen(told::incrementAndGet);
        reader.add(rare);

        run(() -> write(0, 5_000, A), () -> {});

        assertThat(cursor.next()).isEqualTo(1_024);
        assertThat(told).hasValue(1);
        assertThat(rare.take(Long.MAX_VALUE)).isEqualTo(new Feed.Taken(List.of(), 1 << 20));
    }

    private void run(Runnable... steps) {
        reader.add(quiet);
        records.steps.addAll(List.of(steps));
        records.steps.add(pool::close);
        reader.run();
    }

    private Feed feed(long from, TopicPartition... partitions) {
        List<Cursor> cursors = Stream.of(partitions)
                .map(partition -> new Cursor(partition, from, Long.MAX_VALUE))
                .toList();
        return new Feed(
                pool,
                "User:a",
                cursors,
                new Selection(IsolationLevel.READ_COMMITTED, Optional.empty(), Optional.empty()));
    }

    private void write(long from, long to, TopicPartition... partitions) {
        for (TopicPartition partition : partitions) {
            for (long offset = from; offset < to; offset++) {
                records.log.add(new ConsumerRecord<>(
                        partition.topic(),
                        partition.partition(),
                        offset,
                        0,
                        TimestampType.CREATE_TIME,
                        -1,
                        1024,
                        null,
                        new byte[1024],
                        new RecordHeaders(),
                        Optional.empty()));
            }
        }
    }

    private static List<String> taken(Feed feed) {
        return feed.take(Long.MAX_VALUE).records().stream()
                .map(record -> record.topic() + "-" + record.partition() + "@" + record.offset())
                .toList();
    }
}
