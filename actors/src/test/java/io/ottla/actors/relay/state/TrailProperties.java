package io.ottla.actors.relay.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.actors.relay.state.Pointer.ObjectName;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** Each offset is one byte here, and a pointer's position is its first offset. */
class TrailProperties {
    private static Pointer pointer(long first, long next) {
        return new Pointer(new ObjectName(1, first), (int) first, (int) (next - first), 0, false);
    }

    @Test
    void aFollowerAtAnyOffsetGetsItsNextRecordsOrWaitsOnlyForWhatIsNotStored() {
        for (int seed = 0; seed < 300; seed++) {
            Random random = new Random(seed);
            Trail trail = new Trail(random.nextInt(10));
            List<Pointer> uploading = new ArrayList<>();
            for (int nowMs = 0; nowMs < 200; nowMs++) {
                long cursor = trail.cursor();
                switch (random.nextInt(8)) {
                    case 0, 1, 2 -> {
                        uploading.add(pointer(cursor, cursor + 1 + random.nextInt(5)));
                        trail.collected(cursor, uploading.getLast().end(), nowMs);
                    }
                    case 3 -> trail.skipTo(cursor + random.nextInt(3));
                    case 4 -> trail.trim(cursor - random.nextInt(30), nowMs - 40);
                    default -> {
                        if (!uploading.isEmpty()) {
                            Pointer stored = uploading.remove(random.nextInt(uploading.size()));
                            trail.stored(stored.position(), stored);
                        }
                    }
                }
                check(trail, Math.max(0, trail.cursor() + 2 - random.nextInt(40)), uploading);
            }
        }
    }

    private static void check(Trail trail, long offset, List<Pointer> uploading) {
        switch (trail.route(offset, 8)) {
            case Route.Direct(long below) ->
                assertThat(below).isGreaterThan(offset).isLessThanOrEqualTo(trail.cursor());
            case Route.Wait _ ->
                assertThat(offset >= trail.cursor() || uploading.stream().anyMatch(one -> one.position() == offset))
                        .isTrue();
            case Route.Load(List<Pointer> pointers) -> {
                long next = offset;
                for (Pointer one : pointers) {
                    assertThat((long) one.position()).isEqualTo(next);
                    assertThat(uploading).doesNotContain(one);
                    next = one.end();
                }
                assertThat(next - offset).isBetween(1L, 8L);
            }
        }
    }

    @Test
    void aStoreThatKeepsMovingIsLateOnceItFallsBehindTheLog() {
        Trail trail = new Trail(0);
        long latestMs = 0;
        for (int nowMs = 0; nowMs < 10_000; nowMs += 100) {
            latestMs = Math.max(latestMs, trail.lateMs(2L * nowMs, nowMs));
            trail.collected(nowMs, nowMs + 100, nowMs);
            trail.stored(nowMs, pointer(nowMs, nowMs + 100));
        }

        assertThat(latestMs).isGreaterThan(2_000);
    }

    @Test
    void nearPointersShareARead() {
        ObjectName one = new ObjectName(1, 1);
        List<Pointer> pointers = List.of(
                new Pointer(one, 5_000_000, 10, 1, true),
                new Pointer(new ObjectName(1, 2), 0, 10, 2, false),
                new Pointer(one, 500_000, 10, 3, false),
                new Pointer(one, 20, 10, 4, false));

        assertThat(Span.covering(pointers.stream())).map(Span::length).containsExactly(499_990, 10, 10);
        assertThat(Pointer.read(ByteBuffer.wrap(Pointer.toBytes(pointers)))).isEqualTo(pointers);
    }

    @Test
    void eachRelapseDoublesThePauseAndALongCalmResetsIt() {
        RelayTimes times = RelayTimes.of(30_000);
        Fallback fallback = new Fallback();
        List<Long> pauses = new ArrayList<>();
        long nowMs = 0;
        for (long calmMs : List.of(0L, 1L, 1L, 1L, 1L, 1L, 1L, 1L, 3_600_000L)) {
            nowMs += calmMs;
            pauses.add(fallback.begin("slow", nowMs, times).orElseThrow() / 1_000);
            assertThat(fallback.begin("slower", nowMs, times)).isEmpty();
            nowMs += 1_000 * pauses.getLast();
            fallback.end(nowMs);
        }

        assertThat(pauses).containsExactly(6L, 12L, 24L, 48L, 96L, 192L, 300L, 300L, 6L);
    }
}
