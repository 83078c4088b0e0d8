package io.ottla.connect.state;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** A node wakes, and reads at once what has happened to its task. */
class LostUnitsTest {
    private static final Unit TASK = new Unit("orders", 0);
    private static final String KEY = "owner-" + TASK.key();

    private final Placement view = new Placement("a", 8);

    @Test
    void aTaskThatMovedAndWasThenStoppedIsLost() {
        view.apply(0, owner("a"));
        view.apply(1, owner("b"));
        view.apply(2, Entry.tombstone(KEY));
        var unused = view.round(List.of(), Set.of(TASK));

        assertThat(view.hasLost(TASK, 0)).isTrue();
    }

    @Test
    void aTaskThatWasOnlyStoppedMayCommit() {
        view.apply(0, owner("a"));
        view.apply(1, Entry.tombstone(KEY));

        assertThat(view.hasLost(TASK, 0)).isFalse();
    }

    @Test
    void aTaskThatWasStoppedAndWhoseNodeThenExpiredIsLost() {
        view.apply(0, owner("a"));
        view.apply(1, Entry.tombstone(KEY));
        view.apply(2, Entry.tombstone("node-a"));
        view.apply(3, view.heartbeat());

        assertThat(view.hasLost(TASK, 0)).isTrue();
    }

    @Test
    void anEarlierExpiryAndThatOfAnotherNodeLetAStoppedTaskCommit() {
        view.apply(0, Entry.tombstone("node-a"));
        view.apply(1, owner("a"));
        view.apply(2, Entry.tombstone(KEY));
        view.apply(3, Entry.tombstone("node-b"));

        assertThat(view.hasLost(TASK, 1)).isFalse();
    }

    private static Entry owner(String node) {
        return new Entry(KEY, ConnectJson.object().put("node", node).put("next", node));
    }
}
