package io.ottla.tier.state;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class CacheSpaceTest {
    private static final long MIB = 1 << 20;

    private final CacheSpace<String> space = new CacheSpace<>(2 * MIB);

    @BeforeEach
    void fill() {
        for (String range : List.of("a", "b")) {
            space.request(range, MIB, 0);
            space.loaded(range, 0);
        }
    }

    private static CacheSpace.Turn<String> turn(String admitted, String... evicted) {
        return new CacheSpace.Turn<>(List.of(admitted), List.of(evicted));
    }

    @Test
    void loadsWaitInOrderUntilARangeIsRead() {
        assertThat(space.request("c", MIB, 1).admitted()).isEmpty();
        assertThat(space.request("d", MIB, 2).admitted()).isEmpty();

        assertThat(space.read("b", true, 3)).isTrue();

        assertThat(space.next(3)).isEqualTo(turn("c", "b"));
        assertThat(space.used()).isEqualTo(2 * MIB);
    }

    @Test
    void aReaderThatIsGoneHoldsItsSpaceForAWhileOnly() {
        space.request("c", MIB, 1);

        assertThat(space.next(1_999).admitted()).isEmpty();
        assertThat(space.next(2_000)).isEqualTo(turn("c", "a"));
    }

    @Test
    void readingAheadTakesNothingThatIsBeingRead() {
        space.read("a", false, 1);
        assertThat(space.offer("ahead", MIB, 2).admitted()).isEmpty();
        assertThat(space.offer("ahead", MIB, CacheSpace.SAFE_MS - 1).admitted()).isEmpty();

        space.read("a", true, 3);
        assertThat(space.offer("ahead", MIB, 4)).isEqualTo(turn("ahead", "a"));
    }

    @Test
    void aBatchLargerThanTheCacheIsLoadedAlone() {
        space.read("a", true, 1);
        assertThat(space.request("large", 5 * MIB, 2).admitted()).isEmpty();

        space.read("b", true, 3);

        assertThat(space.next(4)).isEqualTo(turn("large", "a", "b"));
    }
}
