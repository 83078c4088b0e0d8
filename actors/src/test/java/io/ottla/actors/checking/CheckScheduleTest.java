package io.ottla.actors.checking;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.concurrent.CancellationException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.Test;

class CheckScheduleTest {
    private static final long HOUR_MS = 3_600_000;
    private static final int HOURS = 168;
    private static final int SEGMENTS = 16_800;
    private static final TopicIdPartition ORDERS = new TopicIdPartition(new Uuid(7, 7), 0, "orders");

    private final CheckSchedule weekly = new CheckSchedule(1, HOURS * HOUR_MS);

    @Test
    void eachSegmentIsDueOnceInEveryPeriod() {
        for (long segment = 0; segment < 500; segment++) {
            long number = segment;
            assertThat(IntStream.range(37, 37 + 2 * HOURS).filter(hour -> isDue(number, hour)))
                    .hasSize(2);
        }
    }

    @Test
    void theSegmentsAreSpreadOverThePeriod() {
        assertThat(IntStream.range(0, HOURS)
                        .mapToObj(hour -> LongStream.range(0, SEGMENTS)
                                .filter(segment -> isDue(segment, hour))
                                .count()))
                .allMatch(due -> due > 50 && due < 150);
    }

    @Test
    void theRateReadsEverythingInHalfOfThePeriod() {
        assertThat(weekly.leastBytesPerSecond(HOURS * 3_600L * 1_000_000)).isEqualTo(2_000_000);
    }

    /** A check that did not wait would return before it had asked so often whether it is stopped. */
    @Test
    void aCheckAboveItsRateWaitsUntilItIsStopped() {
        AtomicInteger asked = new AtomicInteger();
        CheckTools tools = new CheckTools(new LogChecks(), () -> asked.incrementAndGet() > 3);

        assertThatThrownBy(() -> tools.pace(1_000).moved(1 << 30)).isInstanceOf(CancellationException.class);
    }

    private boolean isDue(long segment, int hour) {
        return weekly.isDue(ORDERS, segment * 1_000, hour * HOUR_MS, (hour + 1) * HOUR_MS);
    }
}
