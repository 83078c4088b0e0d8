package io.ottla.streams.runtime.topics;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.streams.oracle.Published;
import io.ottla.streams.topology.TopologyPlan;
import java.lang.reflect.Method;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class RepartitionCountsTest {
    @Test
    void newTopicsGetKafkasCounts() throws Exception {
        ClassLoader previous = Thread.currentThread().getContextClassLoader();
        Set<Boolean> tookLargest = new HashSet<>();
        try (Published published = new Published()) {
            Method onKafka = published.loadClass(CountsSample.class.getName()).getMethod("onKafka", int.class);
            for (int seed = 0; seed < 200; seed++) {
                Thread.currentThread().setContextClassLoader(previous);
                Map<String, Integer> ours = counts(seed, CountsSample.inputs(seed), Map.of());
                Thread.currentThread().setContextClassLoader(published);
                assertThat(ours).as("seed %d", seed).isEqualTo(onKafka.invoke(null, seed));
                if (ours.get("orders") > ours.get("users")) {
                    tookLargest.add(Collections.frequency(ours.values(), ours.get("orders")) > 1);
                }
            }
        } finally {
            Thread.currentThread().setContextClassLoader(previous);
        }
        assertThat(tookLargest).as("both orders occur").hasSize(2);
    }

    @Test
    void anExistingTopicKeepsEachCountThatSomeOrderGives() {
        Map<String, Integer> inputs = Map.of("orders", 4, "users", 2);
        for (int seed = 2; seed < 60; seed += 5) {
            Map<String, Integer> derived = counts(seed, inputs, Map.of());
            List<String> behindJoin = derived.keySet().stream()
                    .filter(topic -> topic.contains("AGGREGATE"))
                    .toList();
            assertThat(behindJoin).hasSize(2);
            for (int count : new int[] {2, 3, 4}) {
                Map<String, Integer> existing = Map.of(behindJoin.get(0), count, behindJoin.get(1), count);
                assertThat(counts(seed, inputs, existing)).containsAllEntriesOf(count == 3 ? derived : existing);
            }
        }
    }

    private static Map<String, Integer> counts(int seed, Map<String, Integer> inputs, Map<String, Integer> existing) {
        return InternalTopics.counts(
                TopologyPlan.of(CountsSample.topology(seed), CountsSample.config(seed)), inputs, existing);
    }
}
