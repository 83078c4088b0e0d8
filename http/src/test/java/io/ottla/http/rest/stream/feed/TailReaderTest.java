package io.ottla.http.rest.stream.feed;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.clients.ClusterClients;
import io.ottla.http.rest.LonePeer;
import io.ottla.http.rest.format.SharedRecord;
import io.ottla.http.rest.settings.RestSettings;
import io.ottla.http.rest.stream.position.Gap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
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
    private static final long WINDOW_BYTES = 1 << 20;

    private final ReaderPool pool =
            new ReaderPool(RestSettings.of(ClusterClients.anonymous("not an address"), new LonePeer()));
    private final ScriptedReader records = new ScriptedReader();
    private final LivePoller reader = new LivePoller(pool, records, WINDOW_BYTES);
    private final Feed quiet = feed(0, QUIET);

    @Test
    void allStreamsGoOnAfterASlowOneLeftInTheMiddleOfAPoll() {
        add(feed(0, A, B));
        Feed caughtUp = feed(400, A, B);

        run(() -> write(0, 400, A, B), () -> add(caughtUp), () -> {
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
        Feed rare = new Feed(pool, "User:a", List.of(cursor), selection(A, Optional.of(new byte[] {1})));
        AtomicInteger told = new AtomicInteger();
        rare.listen(told::incrementAndGet);
        add(rare);

        run(() -> write(0, 5_000, A), () -> {});

        assertThat(cursor.next()).isEqualTo(1_024);
        assertThat(told).hasValue(1);
        assertThat(rare.take(Long.MAX_VALUE, 0))
                .isEqualTo(new Feed.Taken(
                        new Batch(Map.of(), List.of(), Map.of(0, 1_024L), false, Optional.empty()), 1 << 20));
    }

    @Test
    void streamsThatAreALittleBehindGetTheSameRecordsWithoutAFetch() {
        Feed first = feed(0, A);
        Feed late = feed(90, A);
        add(first);

        run(() -> write(0, 100, A), () -> add(late), () -> write(100, 101, A));

        assertThat(batch(late).records())
                .hasSize(11)
                .isEqualTo(batch(first).records().subList(90, 101));
        assertThat(records.fetchedRecords).isEqualTo(101);
    }

    @Test
    void whatOneStreamHasCaughtUpWithServesTheNext() {
        write(0, 10, A);
        Feed next = feed(3, A);
        reader.add(
                feed(10, A),
                List.of(Run.of(A, 0, 10, 0, Run.grouped(records.log).get(A))));

        run(() -> add(next), () -> {});

        assertThat(taken(next)).hasSize(7).startsWith("busy-0@3");
        assertThat(records.fetchedRecords).isZero();
    }

    @Test
    void theNewestRecordsOfABusyTopicAreBoundedAndLeaveThoseOfAQuietOne() {
        add(feed(0, A));

        run(() -> write(0, 3, QUIET), () -> write(0, 150, A), () -> write(150, 300, A), () -> {});

        assertThat(reader.covers(feed(0, QUIET))).isTrue();
        assertThat(reader.covers(feed(150, A))).isTrue();
        assertThat(reader.covers(feed(149, A))).isFalse();
    }

    @Test
    void aTrimIsAGapOnlyForStreamsThatLoseRecords() {
        Feed behind = feed(0, A);
        Feed ahead = feed(8, A);
        add(behind);
        add(ahead);

        run(() -> write(0, 2, A), () -> {
            write(2, 10, A);
            records.firsts.put(A, 5L);
        });

        Batch told = batch(behind);
        assertThat(told.records()).hasSize(2);
        assertThat(told.gap()).contains(new Gap(Gap.Cause.RECORDS_GONE, List.of(new Gap.Move(0, 2, 5))));
        Batch whole = batch(ahead);
        assertThat(whole.records()).hasSize(2);
        assertThat(whole.gap()).isEmpty();
    }

    @Test
    void aStreamPassesMarkersBehindItsLastRecord() {
        run(() -> {
            write(0, 2, QUIET);
            records.ends.put(QUIET, 5L);
        });

        assertThat(batch(quiet).passed()).isEqualTo(Map.of(0, 5L));
    }

    @Test
    void theStreamsOfADeletedTopicGetNoRecordOfItsSuccessor() {
        Feed old = feed(0, A);
        Feed fresh = new Feed(
                pool,
                "User:a",
                List.of(new Cursor(A, 0, Long.MAX_VALUE)),
                new Selection(
                        A.topic(),
                        Uuid.randomUuid(),
                        IsolationLevel.READ_COMMITTED,
                        Optional.empty(),
                        Selection.Extent.TOPIC));
        add(old);

        run(() -> add(fresh), () -> write(0, 1, A));

        assertThat(old.isExhausted()).isTrue();
        assertThat(taken(fresh)).containsExactly("busy-0@0");
    }

    private void run(Runnable... steps) {
        add(quiet);
        records.steps.addAll(List.of(steps));
        records.steps.add(pool::close);
        reader.run();
    }

    private Feed feed(long from, TopicPartition... partitions) {
        List<Cursor> cursors = Stream.of(partitions)
                .map(partition -> new Cursor(partition, from, Long.MAX_VALUE))
                .toList();
        return new Feed(pool, "User:a", cursors, selection(partitions[0], Optional.empty()));
    }

    private static Selection selection(TopicPartition partition, Optional<byte[]> key) {
        return new Selection(
                partition.topic(), Uuid.ONE_UUID, IsolationLevel.READ_COMMITTED, key, Selection.Extent.PARTITIONS);
    }

    private void add(Feed feed) {
        reader.add(feed, List.of());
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

    private static Batch batch(Feed feed) {
        return feed.take(Long.MAX_VALUE, 0).batch();
    }

    private static List<String> taken(Feed feed) {
        return batch(feed).records().stream()
                .map(SharedRecord::record)
                .map(record -> record.topic() + "-" + record.partition() + "@" + record.offset())
                .toList();
    }
}
