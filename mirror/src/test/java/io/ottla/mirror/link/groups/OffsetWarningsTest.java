package io.ottla.mirror.link.groups;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class OffsetWarningsTest {
    private static final Set<String> ORDERS = Set.of("orders");

    @Test
    void whatAMirrorLackedIsAWarningFromItsStopUntilItIsExaminedAgain() {
        OffsetWarnings first = new OffsetWarnings(Map.of());
        first.examined(ORDERS);
        first.lacks("orders", "refused");
        assertThat(first.endRound(ORDERS)).isEmpty();
        Map<String, String> published = first.endRound(ORDERS);
        assertThat(published).isEqualTo(Map.of("groups of orders", "refused"));

        OffsetWarnings nextKeeper = new OffsetWarnings(published);
        assertThat(nextKeeper.endRound(ORDERS)).isEqualTo(published);
        nextKeeper.examined(ORDERS);
        assertThat(nextKeeper.endRound(ORDERS)).isEmpty();
        assertThat(nextKeeper.endRound(ORDERS)).isEmpty();
    }

    @Test
    void topicsThatHaveLeftTheLinkHaveNoWarnings() {
        var warnings = new OffsetWarnings(Map.of("groups of orders", "refused", "groups", "hidden"));
        assertThat(warnings.endRound(Set.of())).isEmpty();
    }
}
