package io.ottla.actors.courier.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.actors.courier.state.Outboxes.Departure;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class OutboxesTest {
    private static final String PEER = "peer";
    private static final long UID = 7;

    private final Outboxes<String, String> outboxes = new Outboxes<>();

    @BeforeEach
    void knowThePeer() {
        outboxes.peers(Map.of(PEER, UID));
    }

    @Test
    void lettersTravelAloneUntilThePeerSaysThatItHearsThisNode() {
        assertThat(outboxes.tick(0)).containsExactly(bundle(false));
        assertThat(outboxes.heard(PEER, UID, false, 10)).isFalse();

        assertThat(outboxes.hold(PEER, "append", 20)).isFalse();
        assertThat(outboxes.send(PEER, "heartbeat", 20)).isEmpty();
        assertThat(outboxes.tick(300)).containsExactly(bundle(true));

        assertThat(outboxes.heard(PEER, UID, true, 310)).isTrue();
        assertThat(outboxes.inStep(310)).isOne();
    }

    @Test
    void anUrgentLetterLeavesAtOnceWithThoseThatWaitAndSparesTheIntervalsBundle() {
        outboxes.heard(PEER, UID, true, 0);
        outboxes.hold(PEER, "append", 10);

        assertThat(outboxes.send(PEER, "heartbeat", 20)).contains(bundle(true, "append", "heartbeat"));
        assertThat(outboxes.tick(300)).isEmpty();
        assertThat(outboxes.tick(600)).containsExactly(bundle(true));
    }

    @Test
    void aSilentPeerGetsWhatWaitsAndThenSingleMessages() {
        outboxes.heard(PEER, UID, true, 0);
        assertThat(outboxes.hold(PEER, "append", Outboxes.FRESH_MS)).isTrue();
        long later = Outboxes.FRESH_MS + 1;

        assertThat(outboxes.inStep(later)).isZero();
        assertThat(outboxes.send(PEER, "heartbeat", later)).isEmpty();
        assertThat(outboxes.tick(later)).containsExactly(bundle(false, "append"));
    }

    @Test
    void anotherProcessAtThePeersAddressProvesNothingAndInheritsNothing() {
        assertThat(outboxes.heard(PEER, UID + 1, true, 0)).isFalse();
        outboxes.heard(PEER, UID, true, 0);
        outboxes.hold(PEER, "append", 0);

        outboxes.peers(Map.of(PEER, UID + 1));

        assertThat(outboxes.inStep(0)).isZero();
        assertThat(outboxes.tick(0)).containsExactly(new Departure<>(PEER, UID + 1, false, List.of()));
    }

    @Test
    void fewLettersWait() {
        outboxes.heard(PEER, UID, true, 0);
        for (int i = 0; i < Outboxes.MAX_WAITING; i++) {
            assertThat(outboxes.hold(PEER, "append", 0)).isTrue();
        }

        assertThat(outboxes.hold(PEER, "append", 0)).isFalse();
    }

    private static Departure<String, String> bundle(boolean hears, String... letters) {
        return new Departure<>(PEER, UID, hears, List.of(letters));
    }
}
