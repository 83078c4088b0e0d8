package io.ottla.storage.disk;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.management.ManagementFactory;
import org.junit.jupiter.api.Test;

class PageCacheEstimateTest {
    private final PageCache cache = new PageCache(1_000);
    private final PageCacheEstimate pageCache = new PageCacheEstimate(cache);

    @Test
    void whatWasThereBeforeThisProcessIsCold() {
        assertThat(pageCache.covers(0, 1)).isFalse();

        pageCache.written(100, 200);

        assertThat(pageCache.covers(99, 150)).isFalse();
        assertThat(pageCache.covers(100, 200)).isTrue();
    }

    @Test
    void whatWasWrittenGetsColdWhenAsMuchHasPassedAsIsKept() {
        pageCache.written(0, 600);
        pageCache.written(600, 900);
        assertThat(pageCache.covers(0, 100)).isTrue();

        cache.passed(200);

        assertThat(pageCache.covers(0, 100)).isFalse();
        assertThat(pageCache.covers(600, 900)).isTrue();
    }

    @Test
    void theOldPartOfASlowlyWrittenSegmentIsColdOnABusyNode() {
        for (int position = 0; position < 100; position++) {
            pageCache.written(position, position + 1);
            cache.passed(100);
        }

        assertThat(pageCache.covers(80, 81)).isFalse();
        assertThat(pageCache.covers(96, 100)).isTrue();
    }

    @Test
    void whatCouldNotBeSentIsColdUntilItIsRead() {
        pageCache.written(0, 600);

        pageCache.doubt(100);
        assertThat(pageCache.covers(100, 600)).isFalse();

        pageCache.read(100, 600);
        assertThat(pageCache.covers(100, 600)).isTrue();
    }

    @Test
    void whatWasReadIsWarmUntilSomethingElseIsReadOrTooMuchHasPassed() {
        pageCache.read(3_000, 3_500);
        assertThat(pageCache.covers(3_000, 3_500)).isTrue();
        assertThat(pageCache.covers(3_100, 3_200)).isTrue();
        assertThat(pageCache.covers(3_100, 3_501)).isFalse();
        assertThat(pageCache.covers(2_999, 3_500)).isFalse();

        cache.passed(1_001);

        assertThat(pageCache.covers(3_000, 3_500)).isFalse();
    }

    @Test
    void aWriteAfterATruncationBelowWhereThisProcessBeganIsWarm() {
        pageCache.written(500, 600);

        pageCache.written(300, 400);

        assertThat(pageCache.covers(300, 400)).isTrue();
    }

    @Test
    void positionsUpToTheLargestSegmentAreTold() {
        int end = Integer.MAX_VALUE;
        pageCache.read(end - 10, end);

        assertThat(pageCache.covers(end - 10, end)).isTrue();
        assertThat(pageCache.covers(end - 11, end)).isFalse();
    }

    @Test
    void aQuarterOfTheHeapIsKeptWhereTheMachinesMemoryIsUnknown() {
        PageCache guessed = PageCache.of(ManagementFactory.getRuntimeMXBean());
        long quarter = Runtime.getRuntime().maxMemory() / 4;

        assertThat(guessed.keeps(-quarter)).isTrue();
        assertThat(guessed.keeps(-quarter - 1)).isFalse();
    }
}
