package io.ottla.connect.state;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class EarlyCommitsTest {
    @Test
    void twelveThousandPutsCommitAFewDozenTimesAndOnlyInTheFirstInterval() {
        EarlyCommits commits = new EarlyCommits();

        List<Long> times = LongStream.range(0, 12_000)
                .map(put -> put * 10)
                .filter(nowMs -> commits.afterPut(nowMs, 60_000))
                .boxed()
                .toList();

        assertThat(times).startsWith(0L, 10L, 20L).hasSizeBetween(20, 50).allMatch(nowMs -> nowMs < 60_000);
    }
}
