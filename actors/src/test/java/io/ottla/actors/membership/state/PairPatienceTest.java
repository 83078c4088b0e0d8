package io.ottla.actors.membership.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.actors.remote.NodeAddress;
import java.util.Set;
import org.junit.jupiter.api.Test;

class PairPatienceTest {
    private static final NodeAddress PEER = Nodes.address(2);
    private static final NodeAddress OTHER = Nodes.address(3);
    private static final long FIRST_MS = PairPatience.FIRST_MS;

    private final PairPatience patience = new PairPatience(ms -> ms);

    @Test
    void isOverWhenOthersHaveWaitedAndThenLastsTwiceAsLong() {
        patience.isOver(PEER, 0);
        assertThat(patience.isOver(PEER, FIRST_MS - 1)).isFalse();
        assertThat(patience.isOver(PEER, FIRST_MS)).isTrue();

        long again = FIRST_MS + 1;
        patience.isOver(PEER, again);
        assertThat(patience.isOver(PEER, again + FIRST_MS)).isFalse();
        assertThat(patience.isOver(PEER, again + 2 * FIRST_MS)).isTrue();
    }

    @Test
    void twoShortCutsFarApartDownNobody() {
        patience.isOver(PEER, 0);
        patience.keepOnly(Set.of());

        assertThat(patience.isOver(PEER, 10 * FIRST_MS)).isFalse();
    }

    @Test
    void eachPairHasItsOwnTime() {
        patience.isOver(PEER, 0);
        patience.keepOnly(Set.of(PEER, OTHER));

        assertThat(patience.isOver(OTHER, FIRST_MS)).isFalse();
        assertThat(patience.isOver(PEER, FIRST_MS)).isTrue();
    }

    @Test
    void growsWithTheSilence() {
        PairPatience longer = new PairPatience(ms -> 4 * ms);
        longer.isOver(PEER, 0);

        assertThat(longer.isOver(PEER, 4 * FIRST_MS - 1)).isFalse();
        assertThat(longer.isOver(PEER, 4 * FIRST_MS)).isTrue();
    }
}
