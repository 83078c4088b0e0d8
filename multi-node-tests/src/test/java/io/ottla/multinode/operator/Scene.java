package io.ottla.multinode.operator;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.multinode.harness.ClusterOfProcesses;
import io.ottla.multinode.harness.OttlaProcess;
import io.ottla.multinode.harness.Site;
import io.ottla.multinode.workload.Workload;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.Random;
import java.util.function.Consumer;

/**
 * What the act of one round works with, and the steps that several acts share.
 *
 * @param cluster three nodes, whole when the act begins
 * @param workload the clients at work on it
 * @param vacant addresses without a node, which the clients have in {@code bootstrap.servers} too
 * @param round its number, for names that must be new
 * @param random makes the act's choices
 * @param story takes each step, for the report of a failure
 */
record Scene(
        ClusterOfProcesses cluster,
        Workload workload,
        Deque<Site> vacant,
        int round,
        Random random,
        Consumer<String> story) {
    static final List<Integer> NODES = List.of(1, 2, 3);
    /** So many acknowledged records show that writers go on. */
    static final int SOME = 100;

    /** The node ids besides one. */
    static List<Integer> others(int node) {
        return NODES.stream().filter(other -> other != node).toList();
    }

    OttlaProcess node(int number) {
        return cluster.node(number);
    }

    <T> T anyOf(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    <T> List<T> shuffled(List<T> choices) {
        List<T> shuffled = new ArrayList<>(choices);
        Collections.shuffle(shuffled, random);
        return shuffled;
    }

    void note(String step) {
        story.accept(step);
    }

    /** Ends these nodes together, each by SIGTERM or by {@code kill -9}. */
    void end(List<Integer> nodes) {
        List<Integer> stopping = new ArrayList<>();
        for (int number : nodes) {
            if (random.nextBoolean()) {
                kill(number);
            } else {
                note("stop " + number);
                node(number).sigterm();
                stopping.add(number);
            }
        }
        stopping.forEach(this::awaitCleanExit);
    }

    /** Ends a node either way. Half of the time the others then work without it for a while. */
    void takeOut(int number) {
        end(List.of(number));
        if (random.nextBoolean()) {
            goOnWithout(number);
        }
    }

    void kill(int number) {
        note("kill " + number);
        node(number).kill9();
    }

    void stop(int number) {
        note("stop " + number);
        node(number).sigterm();
        awaitCleanExit(number);
    }

    private void awaitCleanExit(int number) {
        assertThat(node(number).awaitExit()).as("exit code of node %s", number).isZero();
    }

    /** Waits until the others have fenced a node, and all clients work with them. */
    void goOnWithout(int number) {
        note("go on without " + number);
        cluster.awaitAgreement(others(number).toArray(Integer[]::new));
        workload.awaitProgress(SOME);
    }

    /** Starts these nodes together, and waits for their ready lines. */
    void start(List<Integer> nodes) {
        note("start " + nodes);
        nodes.forEach(number -> node(number).relaunch());
        nodes.forEach(number -> node(number).awaitReady());
    }

    void start(int number) {
        start(List.of(number));
    }

    /** Moves a node that has ended to the addresses that have been vacant longest. Another node may get its old ones later. */
    void moveAway(int number) {
        Site target = vacant.removeFirst();
        note("move " + number + " from " + cluster.akka(number) + " to " + target.akka());
        vacant.addLast(cluster.site(number));
        cluster.move(number, target);
    }

    /** Waits until the three nodes lack nothing, and every client has got further. */
    void awaitWhole() {
        awaitWhole(NODES);
    }

    /** The same for a cluster of these nodes. */
    void awaitWhole(List<Integer> nodes) {
        Wholeness.await(cluster, nodes);
        workload.awaitProgress(SOME);
        workload.awaitProgressEverywhere(1);
    }
}
