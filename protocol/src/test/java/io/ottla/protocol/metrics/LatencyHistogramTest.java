package io.ottla.protocol.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.protocol.Sizes;
import java.util.Arrays;
import java.util.OptionalLong;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

class LatencyHistogramTest {
    private final LatencyHistogram histogram = new LatencyHistogram();

    static LongStream seeds() {
        return LongStream.range(0, 50);
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void givesQuantilesThatAreAtMostAnEighthTooHigh(long seed) {
        Random random = new Random(seed);
        int octaves = Sizes.constant("metrics.LatencyHistogram", "OCTAVES");
        int octaveEnd = 2 << (seed % octaves);
        LongStream edges = IntStream.of(octaveEnd - 1, octaveEnd, octaveEnd + 1)
                .filter(each -> each < 1 << octaves)
                .asLongStream();
        long[] micros = LongStream.concat(edges, random.longs(1 + random.nextInt(1000), 0, octaveEnd))
                .toArray();
        Arrays.stream(micros).forEach(each -> histogram.record(TimeUnit.MICROSECONDS.toNanos(each), 0));
        Arrays.sort(micros);

        for (double fraction : new double[] {0.01, 0.5, 0.9, 0.99, 1.0}) {
            long exact = micros[(int) Math.ceil(fraction * micros.length) - 1];
            assertThat(histogram.quantileMicros(fraction, 0).orElseThrow()).isBetween(exact, exact + exact / 8 + 1);
        }
        assertThat(histogram.count()).isEqualTo(micros.length);
    }

    @Test
    void countsWhatIsBeyondItsRangeAsItsLongest() {
        histogram.record(Long.MAX_VALUE, 0);

        assertThat(histogram.count()).isEqualTo(1);
        assertThat(histogram.quantileMicros(1, 0).orElseThrow()).isGreaterThan(TimeUnit.MINUTES.toMicros(10));
    }

    @Test
    void hasNoQuantileWithoutAnyDuration() {
        assertThat(histogram.quantileMicros(0.5, 0)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(longs = {-1000, -2, 0, 1000})
    void quantilesCoverTheLastFiveMinutes(long minute) {
        histogram.record(7_000, TimeUnit.MINUTES.toNanos(minute));
        histogram.record(7_000, TimeUnit.MINUTES.toNanos(minute));
        histogram.record(3_000, TimeUnit.MINUTES.toNanos(minute + 4));
        assertThat(median(minute + 4)).hasValue(7);
        assertThat(median(minute + 5)).hasValue(3);

        histogram.record(7_000, TimeUnit.MINUTES.toNanos(minute + 5));
        assertThat(median(minute + 5)).hasValue(3);
        assertThat(median(minute + 10)).isEmpty();
        assertThat(histogram.count()).isEqualTo(4);
    }

    private OptionalLong median(long minute) {
        return histogram.quantileMicros(0.5, TimeUnit.MINUTES.toNanos(minute));
    }
}
