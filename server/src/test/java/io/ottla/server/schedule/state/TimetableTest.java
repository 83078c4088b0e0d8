package io.ottla.server.schedule.state;

import static io.ottla.server.schedule.state.Timetable.NO_TRANSACTION;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class TimetableTest {
    private static final int MILLION = 1_000_000;
    private static final Lane.Name FLOOD = new Lane.Name("User:alice", "reminders");
    private static final Lane.Name OTHER = new Lane.Name("User:alice", "mails");

    private final Timetable timetable = new Timetable(4_000);

    @Test
    void aMillionRecordsOfOneSecondHoldUpNoOtherTopicAndAllGoInOrder() {
        for (int offset = 0; offset < MILLION; offset++) {
            timetable.readRecord(NO_TRANSACTION, offset, FLOOD, 1_000, new Entry.Id(offset + 1L, 0));
        }
        timetable.readRecord(NO_TRANSACTION, MILLION, OTHER, 1_500, Entry.Id.NONE);
        assertThat(timetable.status().stream()
                        .mapToLong(Timetable.Status::heapBytes)
                        .sum())
                .isLessThan(100 << 20);
        assertThat(timetable.hasWork(false, _ -> "", 999)).isFalse();

        List<Long> offsets = new ArrayList<>(move(2_000));
        assertThat(offsets.remove(Long.valueOf(MILLION)))
                .as("the other topic is in the first move")
                .isTrue();
        while (!timetable.isEmpty()) {
            offsets.addAll(move(2_000));
        }

        assertThat(offsets.equals(LongStream.range(0, MILLION).boxed().toList()))
                .isTrue();
    }

    @Test
    void aWritersOpenTransactionHoldsUpNobodyAndCountsOnlyWhenItCommits() {
        Entry.Id id = new Entry.Id(1, 0);
        timetable.readRecord(NO_TRANSACTION, 0, FLOOD, 5_000, id);
        timetable.readRecord(7, 1, FLOOD, -1, id);
        timetable.readRecord(8, 2, FLOOD, 1_000, Entry.Id.NONE);
        timetable.readRecord(NO_TRANSACTION, 3, FLOOD, 1_000, Entry.Id.NONE);

        assertThat(move(1_000)).containsExactly(3L);
        timetable.readMarker(7, false);
        timetable.readMarker(8, true);

        assertThat(move(5_000)).containsExactly(2L, 0L);
        assertThat(timetable.isEmpty()).isTrue();
    }

    @Test
    void aHeldRecordLetsLaterOnesPassAndIsTriedWhenItsTopicChanges() {
        timetable.readRecord(NO_TRANSACTION, 0, FLOOD, 1_000, Entry.Id.NONE);
        Move first = timetable.begin(false, 1_000);
        timetable.hold(first.portions().getFirst().getFirst(), "too large", false, "small", 1_000);
        timetable.finish(first, false);
        timetable.readRecord(NO_TRANSACTION, 1, FLOOD, 1_000, Entry.Id.NONE);

        assertThat(move(1_000)).containsExactly(1L);
        assertThat(timetable.hasWork(false, _ -> "small", 2_000)).isFalse();
        assertThat(timetable.status().getFirst().failed()).isOne();
        assertThat(timetable.hasWork(false, _ -> "large", 2_000)).isTrue();
        assertThat(move(2_000)).containsExactly(0L);
    }

    @Test
    void aLaneThatHasFailedATransactionIsMovedApart() {
        timetable.readRecord(NO_TRANSACTION, 0, FLOOD, 1_000, Entry.Id.NONE);
        Move first = timetable.begin(false, 1_000);
        timetable.hold(first.portions().getFirst().getFirst(), "timed out", true, "", 1_000);
        timetable.finish(first, false);
        timetable.readRecord(NO_TRANSACTION, 1, FLOOD, 1_000, Entry.Id.NONE);

        assertThat(timetable.hasWork(false, _ -> "", 60_000)).isFalse();
        assertThat(timetable.hasWork(true, _ -> "", 60_000)).isTrue();
    }

    /** Delivers what is due, and returns its offsets. */
    private List<Long> move(long nowMs) {
        Move move = timetable.begin(false, nowMs);
        move.portions().stream().flatMap(List::stream).forEach(entry -> {
            move.claim(entry);
            timetable.readTombstone(1, entry.offset());
        });
        List<Long> won =
                timetable.won(move).orElseThrow().stream().map(Entry::offset).toList();
        timetable.finish(move, true);
        timetable.readMarker(1, true);
        return won;
    }
}
