package io.ottla.streams.assignment;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.PriorityQueue;
import java.util.Queue;
import org.jspecify.annotations.Nullable;

/**
 * A network that carries units to a sink at the lowest total cost. Each unit takes the shortest path that is left, which may
 * divert earlier ones. Potentials keep the lengths from being negative, so that Dijkstra's search finds it. Between units, only
 * edges that leave a new node may be added.
 */
final class MinCostFlow {
    private int nodes;

    /** A junction. */
    static final class Node {
        private final int number;
        private final List<Edge> edges = new ArrayList<>();
        private long potential;

        private Node(int number) {
            this.number = number;
        }
    }

    /** One direction of a connection. What flows in one direction makes room in the other. */
    static final class Edge {
        private final Node to;
        private final long cost;
        private Edge back = this;
        private int room;

        private Edge(Node to, int room, long cost) {
            this.to = to;
            this.room = room;
            this.cost = cost;
        }

        boolean isFull() {
            return room == 0;
        }
    }

    /** The end of a path, and the edge by which it got there. */
    private record Step(Node node, long distance, @Nullable Edge via) {}

    Node node() {
        return new Node(nodes++);
    }

    /** A new node from which the given number of units reach the next one at no cost. */
    Node nodeBefore(Node next, int capacity) {
        Node node = node();
        edge(node, next, capacity, 0);
        return node;
    }

    /** Connects two nodes; the cost of a unit is not negative. */
    Edge edge(Node from, Node to, int capacity, long cost) {
        Edge forward = new Edge(to, capacity, cost);
        forward.back = new Edge(from, 0, -cost);
        forward.back.back = forward;
        from.edges.add(forward);
        to.edges.add(forward.back);
        return forward;
    }

    /** Adds one unit to the flow. */
    void sendOne(Node start, Node sink) {
        Map<Node, Step> reached = search(start, sink);
        Step last = Objects.requireNonNull(reached.get(sink));
        for (Step step : reached.values()) {
            step.node().potential += step.distance() - last.distance();
        }
        Edge edge = last.via();
        while (edge != null) {
            edge.room--;
            edge.back.room++;
            edge = Objects.requireNonNull(reached.get(edge.back.to)).via();
        }
    }

    /** The shortest paths to the sink and to the nodes that are nearer. */
    private static Map<Node, Step> search(Node start, Node sink) {
        Map<Node, Step> reached = new HashMap<>();
        // Among equals the older node comes first: the sink is the oldest, so the search ends early.
        Queue<Step> open = new PriorityQueue<>(
                Comparator.comparingLong(Step::distance).thenComparingInt(step -> step.node().number));
        open.add(new Step(start, 0, null));
        while (!reached.containsKey(sink)) {
            Step step = open.poll();
            if (step == null) {
                throw new IllegalStateException("No room is left between node " + start.number + " and the sink");
            }
            if (reached.putIfAbsent(step.node(), step) != null) {
                continue;
            }
            for (Edge edge : step.node().edges) {
                if (!edge.isFull() && !reached.containsKey(edge.to)) {
                    long length = edge.cost + step.node().potential - edge.to.potential;
                    open.add(new Step(edge.to, step.distance() + length, edge));
                }
            }
        }
        return reached;
    }
}
