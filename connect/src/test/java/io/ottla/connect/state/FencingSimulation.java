package io.ottla.connect.state;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Nodes stall with outdated views of the placement topic, while their tasks write whenever the lease allows it. */
class FencingSimulation {
    private static final int ROUND_MS = 250;
    private static final int SESSION_MS = 2_000;
    private static final Unit TASK = new Unit("c", 0);

    private final List<Entry> log = new ArrayList<>();
    /** When each run of the task started. A run's successor has the next index. */
    private final List<Long> starts = new ArrayList<>();

    private long nowMs;
    private long longestOverlapMs = -1;
    private int writes;

    private final class Node {
        final Placement view;
        final Leases leases = new Leases();
        List<Entry> unsent = List.of();
        long epoch = -1;
        int run;
        int position;

        Node(String name) {
            view = new Placement(name, SESSION_MS / ROUND_MS);
        }

        void round(boolean delayDecision) {
            sendDecision();
            log.add(view.heartbeat());
            for (; position < log.size(); position++) {
                view.apply(position, log.get(position));
            }
            leases.renew(
                    Leases.endMs(nowMs, SESSION_MS),
                    epoch >= 0 && view.hasLost(TASK, epoch) ? List.of(TASK) : List.of());
            long next = view.epoch(TASK).orElse(-1L);
            if (next != epoch) {
                flushAndReplace(next);
            }
            unsent = view.round(List.of(TASK), epoch < 0 ? Set.of() : Set.of(TASK));
            if (!delayDecision) {
                sendDecision();
            }
        }

        void sendDecision() {
            log.addAll(unsent);
            unsent = List.of();
        }

        void flushAndReplace(long next) {
            write();
            leases.release(TASK);
            epoch = next;
            if (epoch >= 0) {
                run = starts.size();
                starts.add(nowMs);
            }
        }

        void write() {
            if (epoch >= 0 && leases.isValid(TASK, nowMs)) {
                writes++;
                if (run + 1 < starts.size()) {
                    longestOverlapMs = Math.max(longestOverlapMs, nowMs - starts.get(run + 1));
                }
            }
        }
    }

    @Test
    void aFormerOwnerBeginsNoWriteAfterItsSuccessorHasStarted() {
        simulate(false);
        assertThat(longestOverlapMs).isNegative();
    }

    @Test
    void aDelayedOwnerRecordCausesAnOverlapOfLessThanOneLease() {
        simulate(true);
        assertThat(longestOverlapMs).isLessThan(Leases.endMs(0, SESSION_MS));
    }

    @Test
    void aCleanStopKeepsOnlyAValidLease() {
        Leases leases = new Leases();
        leases.renew(10, List.of());
        leases.keepUntilExit(10);
        assertThat(leases.isValid(TASK, 11)).isFalse();
        leases.renew(20, List.of());
        leases.keepUntilExit(19);
        assertThat(leases.isValid(TASK, 5_000)).isTrue();
    }

    private void simulate(boolean delayDecisions) {
        Random random = new Random(1);
        List<Node> nodes = List.of(new Node("a"), new Node("b"), new Node("c"));
        for (int phase = 0; phase < 2_000; phase++) {
            List<Node> connected =
                    nodes.stream().filter(node -> random.nextBoolean()).toList();
            for (int left = random.nextInt(25); left > 0; left--) {
                nowMs += ROUND_MS;
                connected.forEach(node -> node.round(delayDecisions));
                nodes.forEach(Node::write);
            }
        }
        assertThat(starts).hasSizeGreaterThan(100);
        assertThat(writes).isGreaterThan(5_000);
    }
}
