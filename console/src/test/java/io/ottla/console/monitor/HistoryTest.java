package io.ottla.console.monitor;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.json.JsonMapper;
import io.ottla.console.monitor.ClusterMonitor.Rates;
import io.ottla.limits.heap.HeapAccount;
import io.ottla.limits.heap.HeapShare;
import io.ottla.parts.ClusterFacts;
import io.ottla.web.health.NodeWarnings;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class HistoryTest {
    private static final long START = 1_800_000_000_000L;
    private final HeapAccount heap = new HeapAccount(1 << 30);
    private final LagHistory history = new LagHistory(heap);

    @Test
    void lagHasGapsWhereItIsUnknownAndExpiresAfterAnHour() {
        history.add(START, List.of(lag(0, 3), lag(1, 4)));
        history.add(START + 15_000, List.of(lag(0, 5), lag(1, -1)));
        history.add(START + 600_000, List.of(lag(0, 1), lag(1, 1)));
        assertThat(read(START + 600_000, LagHistory.ALL))
                .containsExactly(
                        new Point(START, 7L),
                        new Point(START + 15_000, null),
                        new Point(START + 15_001, null),
                        new Point(START + 600_000, 2L));
        assertThat(read(START + 3_700_000, 0)).containsExactly(new Point(START + 600_000, 1L));
    }

    @Test
    void theLimitDropsPartitionsBeforeSums() {
        history.add(
                START,
                IntStream.rangeClosed(0, LagHistory.MAX_SERIES)
                        .mapToObj(partition -> lag(partition, 1))
                        .toList());
        assertThat(read(START, LagHistory.ALL)).containsExactly(new Point(START, LagHistory.MAX_SERIES + 1L));
        assertThat(read(START, LagHistory.MAX_SERIES)).containsExactly(new Point(START, null));
    }

    @Test
    void lagGivesWayWhenTheHeapIsShortAndKeepsItsSums() {
        List<NodeSample.Lag> lags = IntStream.range(0, 4_000)
                .mapToObj(partition -> lag(partition, 1))
                .toList();
        history.add(START, lags);
        assertThat(history.read(START, series -> series.partition() >= 0)).containsExactly(new Point(START, 4_000L));

        heap.add(heap.holder(HeapShare.GROUPS, null, "team"), heap.limit());
        heap.tend();

        // A cache keeps an eighth of its fraction: 2 MiB, or 1,024 series. One of them is the sum.
        assertThat(heap.used(HeapShare.LAG_HISTORY)).isEqualTo(2 << 20);
        history.add(START + 15_000, lags);
        assertThat(history.read(START + 15_000, series -> series.partition() >= 0)
                        .getLast())
                .isEqualTo(new Point(START + 15_000, 1_023L));
        assertThat(read(START + 15_000, LagHistory.ALL))
                .containsExactly(new Point(START, 4_000L), new Point(START + 15_000, 4_000L));
    }

    @Test
    void nodesThatRestartOrReturnDoNotDistortRates() {
        ClusterSample first = ClusterSample.NONE.next(START, Map.of(1, sample(0, 100), 2, sample(0, 900)));
        ClusterSample second =
                first.next(START + 2_000, Map.of(1, sample(2_000, 150), 2, sample(2_000, 3), 3, sample(2_000, 7_000)));
        assertThat(first.rate(node -> node.totals().recordsIn())).isNull();
        assertThat(second.rate(node -> node.totals().recordsIn())).isEqualTo(25.0);
    }

    @Test
    void theFirstViewHasTheLastHourOfAllNodesWhateverTheirClocksSay() {
        long nowMs = START + 7_200_000;
        // A timer with a fixed delay falls behind, and skips a step now and then.
        List<Rates> points = TrafficHistory.sum(
                nowMs, List.of(copyOfSteadyNode(nowMs, 0, 10_000, 5), copyOfSteadyNode(nowMs, -500_000, 11_000, 2)));

        assertThat(points).hasSizeBetween(TrafficHistory.STEPS - 4, TrafficHistory.STEPS);
        assertThat(points.subList(2, points.size()))
                .extracting(Rates::recordsIn)
                .containsOnly(7.0);
        assertThat(points.get(points.size() - 1).time()).isEqualTo(nowMs);
    }

    /** Two hours of a node that takes some records a second, as a console gets them with its first sample. */
    private static TrafficHistory copyOfSteadyNode(long nowMs, long skewMs, long intervalMs, long rate) {
        TrafficHistory own = new TrafficHistory();
        for (long timeMs = START; timeMs < nowMs; timeMs += intervalMs) {
            own.add(timeMs + skewMs, totals((timeMs - START) / 1000 * rate));
        }
        assertThat(own.readings(nowMs + skewMs)).hasSizeLessThanOrEqualTo(TrafficHistory.STEPS);
        TrafficHistory copy = new TrafficHistory();
        copy.copy(nowMs, sample(nowMs + skewMs, (nowMs - START) / 1000 * rate, own.readings(nowMs + skewMs)));
        return copy;
    }

    @Test
    void trafficFromBeforeARestartStaysAndTheTimeBetweenIsAGap() {
        TrafficHistory copy = new TrafficHistory();
        copy.copy(START, sample(START, 100, List.of()));
        copy.copy(START + 10_000, sample(START + 10_000, 130, List.of()));
        assertThat(copy.isBehind(START + 20_000)).isFalse();
        assertThat(copy.isBehind(START + 60_000)).isTrue();

        copy.copy(
                START + 310_000,
                sample(START + 310_000, 10, List.of(new TrafficHistory.Reading(START + 300_000, totals(0)))));

        assertThat(TrafficHistory.sum(START + 310_000, List.of(copy)))
                .extracting(Rates::recordsIn)
                .containsExactly(3.0, null, 1.0);
        assertThat(TrafficHistory.sum(START + 4_000_000, List.of(copy))).isEmpty();
    }

    @Test
    void aTopicsRecordsAreKnownOnlyFromAllItsLeaders() {
        ClusterFacts.Topic topic = new ClusterFacts.Topic("myTopic", List.of(ledBy(0, 1), ledBy(1, 2), ledBy(2, 2)));

        assertThat(ClusterSample.NONE
                        .next(START, Map.of(1, sample(0, 5), 2, sample(0, 7), 3, sample(0, 90)))
                        .records(topic))
                .isEqualTo(12);
        assertThat(ClusterSample.NONE.next(START, Map.of(1, sample(0, 5))).records(topic))
                .isNull();
    }

    private static ClusterFacts.Partition ledBy(int id, int leader) {
        return new ClusterFacts.Partition(id, leader, List.of(leader), List.of(leader), 1);
    }

    @Test
    void aSampleSurvivesJson() throws IOException {
        JsonMapper json = ConsoleJson.MAPPER;
        assertThat(json.readValue(json.writeValueAsBytes(sample(1, 2)), NodeSample.class))
                .isEqualTo(sample(1, 2));
    }

    private List<Point> read(long nowMs, int partition) {
        return history.read(nowMs, series -> series.partition() == partition);
    }

    @Test
    void countsErrorsByRequestAndCodeFromTheSecondSampleOn() {
        ClusterSample first = ClusterSample.NONE.next(100_000, Map.of(1, sample(0, 5), 2, sample(0, 70)));

        assertThat(first.newErrors()).isEmpty();
        assertThat(first.next(103_000, Map.of(1, sample(3_000, 9), 2, sample(3_000, 1)))
                        .newErrors())
                .isEqualTo(Map.of("Produce NOT_ENOUGH_REPLICAS", 4L));
    }

    private static NodeSample.Lag lag(int partition, long records) {
        return new NodeSample.Lag("billing", "orders", partition, records);
    }

    private static NodeSample sample(long timeMs, long records) {
        return sample(timeMs, records, List.of(new TrafficHistory.Reading(0, totals(0))));
    }

    private static NodeSample.Totals totals(long records) {
        return new NodeSample.Totals(records, 0, 0, 0);
    }

    private static NodeSample sample(long timeMs, long records, List<TrafficHistory.Reading> history) {
        return new NodeSample(
                timeMs,
                totals(records),
                Map.of("myTopic", records),
                Map.of(),
                List.of(new ClusterFacts.Disk("logs", false, 9, 5)),
                Map.of(),
                List.of(lag(0, 1)),
                NodeWarnings.NONE,
                List.of(),
                Map.of("Produce NOT_ENOUGH_REPLICAS", records),
                List.of(),
                0L,
                Map.of("myTopic", records),
                history,
                List.of(),
                null);
    }
}
