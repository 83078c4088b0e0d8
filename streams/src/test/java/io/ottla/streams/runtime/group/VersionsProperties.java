package io.ottla.streams.runtime.group;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.streams.topology.Subtopology;
import io.ottla.streams.topology.TopologyPlan;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.StreamsConfig;
import org.apache.kafka.streams.kstream.KStream;
import org.apache.kafka.streams.kstream.Repartitioned;
import org.junit.jupiter.api.Test;

/** Two versions of an application share a group. They differ by one step, which may change the generated names behind it. */
class VersionsProperties {
    private static final String ID = "app";
    private static final StreamsConfig CONFIG =
            new StreamsConfig(Map.of("application.id", ID, "bootstrap.servers", "localhost:9092"));

    private enum Step {
        FILTER,
        REPARTITION,
        NAMED_REPARTITION,
        COUNT_BY_VALUE,
        JOIN_BY_FOREIGN_KEY
    }

    @Test
    void aMemberRunsNoPartThatWritesARepartitionWhichTheGroupDoesNotRead() {
        int shared = 0;
        for (int seed = 0; seed < 300; seed++) {
            Random random = new Random(seed);
            List<Step> steps = new ArrayList<>(random.ints(1 + random.nextInt(4), 0, Step.values().length)
                    .mapToObj(index -> Step.values()[index])
                    .toList());
            TopologyPlan before = plan(steps);
            steps.add(random.nextInt(steps.size() + 1), Step.values()[random.nextInt(Step.values().length)]);
            TopologyPlan after = plan(steps);

            shared += checkParts(before, after, steps) + checkParts(after, before, steps);
        }
        assertThat(shared).as("parts that both versions run").isPositive();
    }

    /** Returns how many parts the member may run. */
    private static int checkParts(TopologyPlan leader, TopologyPlan member, List<Step> steps) {
        Set<String> read = leader.subtopologies().stream()
                .flatMap(part -> part.sourceTopics().stream())
                .collect(Collectors.toSet());
        Set<Integer> allowed = Inputs.of(leader.subtopologies()).commonParts(Inputs.of(member.subtopologies()), ID);
        for (Subtopology part : member.subtopologies()) {
            if (allowed.contains(part.id())) {
                assertThat(part.sinkTopics())
                        .as("what part %d writes, with the newer steps %s", part.id(), steps)
                        .filteredOn(member.repartitionTopics()::containsKey)
                        .isSubsetOf(read);
            }
        }
        return allowed.size();
    }

    private static TopologyPlan plan(List<Step> steps) {
        StreamsBuilder builder = new StreamsBuilder();
        KStream<String, String> stream = builder.stream("in");
        int named = 0;
        for (Step step : steps) {
            stream = switch (step) {
                case FILTER -> stream.filter((key, value) -> value != null);
                case REPARTITION -> stream.repartition();
                case NAMED_REPARTITION -> stream.repartition(Repartitioned.as("named-" + named++));
                case COUNT_BY_VALUE ->
                    stream.groupBy((key, value) -> value).count().toStream().mapValues(count -> "" + count);
                case JOIN_BY_FOREIGN_KEY ->
                    stream.toTable()
                            .join(builder.<String, String>table("table-" + named++), value -> value, String::concat)
                            .toStream();
            };
        }
        stream.to("out");
        return TopologyPlan.of(builder.build(), CONFIG);
    }
}
