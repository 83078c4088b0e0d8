package io.ottla.console.monitor;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.parts.ClusterFacts;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class DiagnosisTest {
    private static final List<ClusterFacts.Node> NODES =
            List.of(new ClusterFacts.Node(2, "b", true, null, true), new ClusterFacts.Node(3, "c", false, 77L, true));

    @Test
    void reportsALostMajority() {
        var own = new ClusterFacts.Voter(1, true);
        var dead = new ClusterFacts.Voter(3, false);
        assertThat(Diagnosis.ofQuorum(List.of())).isEmpty();
        assertThat(Diagnosis.ofQuorum(List.of(own, new ClusterFacts.Voter(2, true), dead)))
                .isEmpty();
        assertThat(Diagnosis.ofQuorum(List.of(own, dead))).hasSize(1);
        assertThat(Diagnosis.ofQuorum(List.of(own, new ClusterFacts.Voter(2, false), dead))
                        .get(0)
                        .remedy())
                .endsWith("2, 3.");
    }

    @Test
    void namesTheCauseAndPutsTheWorstFirst() {
        List<Diagnosis.Problem> problems = Diagnosis.ofTopics(
                List.of(
                        topic("a", 1, 1, 2),
                        topic("b", 1, 1, 3),
                        topic("c", 1, 1),
                        topic("d", -1),
                        topic("e", 1, 1, 2, 3)),
                NODES);
        assertThat(problems)
                .extracting(Diagnosis.Problem::message)
                .containsExactly(
                        "1 partition of d has no leader and cannot be read or written: node 3 is down",
                        "1 partition of c has too few replicas to accept writes with acks=all: node 3 is down",
                        "1 partition of a has too few replicas: node 3 is down",
                        "1 partition of b has too few replicas: node 2 is not in sync");
        assertThat(problems.get(0).since()).isEqualTo(77L);
    }

    @Test
    void summarizesManyTopics() {
        List<ClusterFacts.Topic> topics = IntStream.range(0, 10_000)
                .mapToObj(number -> topic("t" + number, -1))
                .toList();
        assertThat(Diagnosis.ofTopics(topics, NODES))
                .extracting(Diagnosis.Problem::message)
                .hasSize(5)
                .endsWith("10000 topics are affected in all");
    }

    @Test
    void listsTopicsWithOneCopyWhereTheClusterCouldHoldMore() {
        List<ClusterFacts.Topic> topics = List.of(
                topic("safe", 1, 1, 2, 3),
                new ClusterFacts.Topic("old", List.of(new ClusterFacts.Partition(0, 2, List.of(2), List.of(2), 1))));

        Diagnosis.Problem problem = Diagnosis.ofSingleCopies(topics, NODES).orElseThrow();

        assertThat(problem.message()).startsWith("The topic old has only one copy");
        assertThat(problem.remedy()).contains("ottla partition move old --replication-factor 2");
        assertThat(Diagnosis.ofSingleCopies(topics, NODES.subList(0, 1))).isEmpty();
        assertThat(Diagnosis.ofSingleCopies(topics.subList(0, 1), NODES)).isEmpty();
    }

    private static ClusterFacts.Topic topic(String name, int leader, Integer... inSync) {
        return new ClusterFacts.Topic(
                name, List.of(new ClusterFacts.Partition(0, leader, List.of(1, 2, 3), List.of(inSync), 2)));
    }
}
