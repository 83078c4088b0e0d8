package io.ottla.multinode.faults;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.multinode.harness.ClusterOfProcesses;
import io.ottla.multinode.harness.JavaClients;
import io.ottla.multinode.harness.NodeView;
import io.ottla.multinode.harness.OttlaProcess;
import io.ottla.multinode.harness.Site;
import io.ottla.multinode.harness.Wholeness;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.UnknownTopicIdException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;

/**
 * What the acts of one round work with, and the steps that several acts share.
 *
 * @param stage its cluster is whole when the round begins
 * @param topic one that the clients write to
 * @param controller the controller's node when the round began
 * @param viewBefore the cluster when the round began
 * @param random makes the acts' choices
 * @param story takes each step, for the report of a failure
 */
record Scene(
        Stage stage,
        Watch watch,
        String topic,
        Round round,
        int controller,
        NodeView viewBefore,
        Random random,
        Consumer<String> story) {
    /** A leadership may leave and return twice on a busy machine. */
    private static final int LEADER_EPOCHS_MAX = 4;

    ClusterOfProcesses cluster() {
        return stage.cluster();
    }

    List<Integer> nodes() {
        return stage.nodes();
    }

    /** The node ids besides one. */
    List<Integer> others(int node) {
        return nodes().stream().filter(other -> other != node).toList();
    }

    /** Whether no second fault overlaps. */
    boolean hasOneAct() {
        return round.strikes().size() == 1;
    }

    /** The partitions of {@link #topic} with a replica on a node. */
    List<TopicPartition> partitionsOn(int node) {
        return viewBefore.partitionsOn(node).stream()
                .filter(partition -> partition.topic().equals(topic))
                .toList();
    }

    OttlaProcess node(int number) {
        return cluster().node(number);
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

    void awaitCleanExit(int number) {
        assertThat(node(number).awaitExit()).as("exit code of node %s", number).isZero();
    }

    /** Waits until the others have fenced a node, and all clients work with them. */
    void goOnWithout(int number) {
        note("go on without " + number);
        cluster().awaitAgreement(others(number).toArray(Integer[]::new));
        watch.awaitProgress();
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
        Site target = stage.vacant().removeFirst();
        note("move " + number + " from " + cluster().akka(number) + " to " + target.akka());
        stage.vacant().addLast(cluster().site(number));
        cluster().move(number, target);
    }

    /** Lets a fault last. */
    void hold(Duration length) {
        long begun = System.nanoTime();
        while (since(begun).compareTo(length) < 0) {
            LockSupport.parkNanos(length.minus(since(begun)).toNanos());
        }
    }

    static Duration since(long nanoTime) {
        return Duration.ofNanos(System.nanoTime() - nanoTime);
    }

    /** Creates a topic of one partition for this round, and returns its name. */
    String createTopic(String kind, List<Integer> replicas, Map<String, String> settings) {
        String name = kind + "-" + round.number();
        JavaClients.createTopic(cluster().bootstrap(), new NewTopic(name, Map.of(0, replicas)).configs(settings));
        awaitLeader(new TopicPartition(name, 0), replicas.get(0));
        return name;
    }

    void deleteTopic(String name) {
        try (Admin admin = JavaClients.admin(cluster().bootstrap())) {
            JavaClients.get(admin.deleteTopics(List.of(name)).all());
        } catch (UnknownTopicIdException | UnknownTopicOrPartitionException repeated) {
            note("the controller changed before it answered that " + name + " is deleted");
        }
    }

    /**
     * Has the first replica of a partition lead, also if its node rests after a stall. Clients may ask any node, so every node must
     * know the leader.
     */
    void awaitLeader(TopicPartition partition, int first) {
        watch.await("node " + first + " leads " + partition, () -> {
            List<Integer> leaders = nodes().stream()
                    .map(asked -> cluster().seenBy(asked).leader(partition))
                    .toList();
            if (!leaders.contains(first)) {
                cluster().electPreferredLeaders(Set.of(partition));
            }
            assertThat(leaders).containsOnly(first);
        });
    }

    /** Waits until other nodes lead all partitions. */
    void awaitLeadersLeave(int node) {
        watch.await(
                "leaders on " + others(node),
                () -> assertThat(cluster().seenBy(others(node).get(0)).partitions())
                        .allSatisfy((partition, replicas) ->
                                assertThat(replicas.leader()).isIn(others(node))));
    }

    /** Waits until a node is in the ISR of none of these partitions. */
    void awaitOutOfSync(int node, Predicate<TopicPartition> chosen) {
        watch.await(
                "node " + node + " leaves its ISRs",
                () -> assertThat(cluster()
                                .seenBy(others(node).get(0))
                                .partitions()
                                .entrySet())
                        .filteredOn(partition -> chosen.test(partition.getKey()))
                        .isNotEmpty()
                        .noneMatch(partition -> partition.getValue().inSync().contains(node)));
    }

    /** Waits until one of these nodes names the cause, by a warning whose kind matches the pattern. */
    void awaitWarning(List<Integer> nodes, String kinds) {
        watch.await(
                "a warning of " + nodes,
                () -> assertThat(nodes.stream()
                                .map(number ->
                                        number + " " + node(number).readiness().warnings())
                                .collect(Collectors.joining(", ")))
                        .containsPattern("\\b(" + kinds + "):"));
    }

    /** Waits until a warning of the node has this text. A secured node's health gives only counts, so its log is read instead. */
    void awaitAdvice(int number, String text) {
        OttlaProcess node = node(number);
        watch.await(
                "the advice",
                () -> assertThat(
                                stage().isSecured()
                                        ? node.log()
                                        : node.readiness().body())
                        .contains(text));
    }

    /** No leadership moves again and again during these steps. */
    void assertLeadersSettle(Runnable steps) {
        NodeView before = cluster().seenBy(controller);
        steps.run();
        Map<TopicPartition, NodeView.Replicas> after =
                cluster().seenBy(controller).partitions();
        int most = after.keySet().stream()
                .filter(before.partitions()::containsKey)
                .mapToInt(partition -> after.get(partition).epoch()
                        - before.partitions().get(partition).epoch())
                .max()
                .orElseThrow();
        note("most new leader epochs of a partition: " + most);
        assertThat(most).as("new leader epochs of a partition").isLessThanOrEqualTo(LEADER_EPOCHS_MAX);
    }

    void awaitUnready(int node) {
        watch.await(
                "node " + node + " must not be ready",
                () -> assertThat(node(node).health("ready")).isEqualTo(503));
    }

    /** Waits until the nodes lack nothing, and every client has got further. */
    void awaitWhole() {
        awaitWhole(nodes());
    }

    /** The same for a cluster of these nodes. */
    void awaitWhole(List<Integer> nodes) {
        Wholeness.await(cluster(), nodes);
        note("whole");
        watch.awaitProgress();
    }
}
