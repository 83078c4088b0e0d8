package io.ottla.multinode.faults;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.multinode.harness.ClusterOfProcesses;
import io.ottla.multinode.harness.OttlaProcess;
import java.util.ArrayList;
import java.util.List;

/**
 * Watches the nodes' logs for restarts within the process. Silence may restart only a node that runs the controller (safety rule
 * M10). The controller can move several times, so each restart is held against the incarnation that it ended.
 */
final class Restarts {
    private static final String RESTART = "restarting the node as a new incarnation";
    private static final String TAKEOVER = "controller of epoch ";
    private static final String DOWNED_AS_CONTROLLER = "it runs the controller";

    private final ClusterOfProcesses cluster;
    private final List<OttlaProcess> nodes;
    private final List<Long> linesBefore;

    /** Begins to watch. No process may be started anew afterwards. */
    Restarts(ClusterOfProcesses cluster) {
        this.cluster = cluster;
        nodes = cluster.nodes();
        linesBefore = nodes.stream().map(node -> node.log().lines().count()).toList();
    }

    private record Restart(int node, boolean ranController, String line) {}

    /** Asserts that only the controller's nodes have restarted, and returns how often. The cluster must be whole again. */
    int assertOnlyOfController() {
        List<Restart> restarts = new ArrayList<>();
        for (int index = 0; index < nodes.size(); index++) {
            restarts.addAll(of(index));
        }
        assertThat(restarts)
                .as("restarts of nodes without the controller")
                .filteredOn(restart -> !restart.ranController())
                .isEmpty();
        return restarts.size();
    }

    private List<Restart> of(int index) {
        List<Restart> restarts = new ArrayList<>();
        List<String> lines = nodes.get(index).log().lines().toList();
        String begin = "";
        boolean tookOver = false;
        for (int at = 0; at < lines.size(); at++) {
            String line = lines.get(at);
            tookOver |= line.contains(TAKEOVER);
            if (line.contains(RESTART)) {
                if (at >= linesBefore.get(index)) {
                    restarts.add(new Restart(index + 1, tookOver || downedAsController(index + 1, begin, line), line));
                }
                begin = line;
                tookOver = false;
            }
        }
        return restarts;
    }

    /** A node can be downed before it has logged its takeover. Log lines begin with their time, so they sort by it. */
    private boolean downedAsController(int number, String afterLine, String beforeLine) {
        return nodes.stream()
                .flatMap(node -> node.log().lines())
                .filter(line -> line.compareTo(afterLine) > 0 && line.compareTo(beforeLine) < 0)
                .anyMatch(line ->
                        line.contains("downing " + cluster.akka(number) + ":") && line.contains(DOWNED_AS_CONTROLLER));
    }
}
