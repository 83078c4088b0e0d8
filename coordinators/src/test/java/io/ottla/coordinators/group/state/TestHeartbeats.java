package io.ottla.coordinators.group.state;

import io.ottla.coordinators.group.state.assignor.PartitionSet;
import io.ottla.coordinators.group.state.consumer.HeartbeatAsk;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;

/** Heartbeat requests of the consumer protocol for a {@link TestGroup}. */
final class TestHeartbeats {
    private TestHeartbeats() {}

    static HeartbeatAsk joining(String member) {
        return ask(member, 0, 60_000, Optional.of(names("orders")), Optional.of(PartitionSet.EMPTY));
    }

    static HeartbeatAsk beating(String member, int epoch, Optional<PartitionSet> owned) {
        return ask(member, epoch, -1, Optional.empty(), owned);
    }

    static HeartbeatAsk ask(
            String member,
            int epoch,
            int rebalanceMs,
            Optional<SortedSet<String>> topics,
            Optional<PartitionSet> owned) {
        return ask(member, epoch, rebalanceMs, topics, owned, Optional.empty(), Optional.empty(), Optional.empty());
    }

    static HeartbeatAsk wishing(String member, Optional<String> pattern, Optional<String> assignor) {
        return ask(
                member,
                0,
                60_000,
                Optional.of(names()),
                Optional.of(PartitionSet.EMPTY),
                Optional.empty(),
                pattern,
                assignor);
    }

    static HeartbeatAsk joiningAs(String member, String instance) {
        return ask(
                member,
                0,
                60_000,
                Optional.of(names("orders")),
                Optional.of(PartitionSet.EMPTY),
                Optional.of(instance),
                Optional.empty(),
                Optional.empty());
    }

    static HeartbeatAsk leavingAs(String member, String instance, int epoch) {
        return ask(
                member,
                epoch,
                -1,
                Optional.empty(),
                Optional.empty(),
                Optional.of(instance),
                Optional.empty(),
                Optional.empty());
    }

    static HeartbeatAsk ask(
            String member,
            int epoch,
            int rebalanceMs,
            Optional<SortedSet<String>> topics,
            Optional<PartitionSet> owned,
            Optional<String> instance,
            Optional<String> pattern,
            Optional<String> assignor) {
        return new HeartbeatAsk(
                TestGroup.ID,
                member,
                epoch,
                instance,
                Optional.empty(),
                rebalanceMs,
                topics,
                pattern,
                assignor,
                owned,
                "client",
                "/127.0.0.1",
                topic -> true);
    }

    static SortedSet<String> names(String... names) {
        return new TreeSet<>(List.of(names));
    }
}
