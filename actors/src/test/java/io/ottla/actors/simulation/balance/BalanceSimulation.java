package io.ottla.actors.simulation.balance;

import static io.ottla.actors.simulation.balance.BalancedCluster.GB;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;

import io.ottla.actors.controller.Controller.NewTopic;
import io.ottla.actors.controller.state.balance.Goal;
import io.ottla.actors.metadata.DrainedBrokers;
import io.ottla.actors.simulation.Seeds;
import io.ottla.balance.BalanceMode;
import io.ottla.balance.BalanceOrder;
import io.ottla.balance.BalanceStatus;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import org.apache.kafka.common.TopicIdPartition;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Clusters that grow, fill and fail while the balancer works. {@code make simulate SEEDS=n} runs more, {@code -Dottla.seed=s} one again. */
class BalanceSimulation {
    private static final int USUALLY = 100;
    private static final int SEEDS_TO_NOTICE = 300;
    private static final int FAULTS = 25;
    private static final int MAX_BROKERS = 8;

    @Test
    void theRulesHoldAndTheBalancerStops() {
        Set<Goal> goals = EnumSet.noneOf(Goal.class);
        Seeds.of(USUALLY).forEach(seed -> {
            try {
                run(seed, Set.of()).begun.forEach(move -> goals.add(move.goal()));
            } catch (RuntimeException | AssertionError failure) {
                throw new AssertionError("-Dottla.seed=" + seed + ": " + failure.getMessage(), failure);
            }
        });
        assertThat(goals).as("the goals that caused moves").contains(Goal.REPLICAS, Goal.LEADERS);
    }

    @ParameterizedTest
    @EnumSource(BalanceRule.class)
    @Tag("long")
    void aBrokenRuleIsNoticed(BalanceRule rule) {
        Set<BalanceRule> others = EnumSet.noneOf(BalanceRule.class);
        for (long seed = 0; seed < SEEDS_TO_NOTICE; seed++) {
            try {
                run(seed, Set.of(rule));
            } catch (BalanceRule.Violation violation) {
                if (violation.rule == rule) {
                    return;
                }
                others.add(violation.rule);
            }
        }
        fail(rule + " is broken, and its invariant does not notice; these do: " + others);
    }

    private static BalancedCluster run(long seed, Set<BalanceRule> broken) {
        BalancedCluster cluster = new BalancedCluster(seed * 7_919, false, broken);
        Random random = cluster.random;
        int racks = random.nextInt(4);
        for (int count = 2 + random.nextInt(3); count > 0; count--) {
            join(cluster, racks);
        }
        for (int count = 2 + random.nextInt(3); count > 0; count--) {
            createTopic(cluster);
        }
        cluster.unreliability = 0.1;
        join(cluster, racks);
        for (int fault = 0; fault < FAULTS; fault++) {
            cluster.run(random.nextInt(random.nextBoolean() ? 20 : 150));
            disturb(cluster, racks);
        }
        cluster.unreliability = 0;
        cluster.brokers.values().stream().filter(broker -> !broker.up).forEach(cluster::start);
        cluster.set(DrainedBrokers.SETTING, "");
        cluster.set(BalanceMode.SETTING, "auto");
        cluster.set("ottla.balance.cooldown.ms", 0);
        cluster.runUntilQuiet();
        cluster.votes.requireSpread();
        requireBalancedOrExplained(cluster);
        return cluster;
    }

    private static void join(BalancedCluster cluster, int racks) {
        Random random = cluster.random;
        if (cluster.brokers.size() < MAX_BROKERS) {
            long[] disks =
                    random.longs(1 + random.nextInt(2), 150 * GB, 1_500 * GB).toArray();
            cluster.join(cluster.brokers.size() + 1, racks < 2 ? null : "rack-" + random.nextInt(racks), disks);
        }
    }

    private static void createTopic(BalancedCluster cluster) {
        Random random = cluster.random;
        long largest = random.nextBoolean() ? GB : 30 * GB;
        int replicas = random.nextInt(3) == 0 ? -1 : 1 + random.nextInt(2);
        cluster.create(
                new NewTopic("t" + cluster.image.sequenceNr(), 1 + random.nextInt(12), replicas, Map.of(), Map.of()),
                () -> random.nextLong(largest));
    }

    private static void disturb(BalancedCluster cluster, int racks) {
        Random random = cluster.random;
        DiskBroker broker = cluster.brokers.get(1 + random.nextInt(cluster.brokers.size()));
        DiskBroker.Disk disk = broker.disks.get(random.nextInt(broker.disks.size()));
        TopicIdPartition partition = List.copyOf(cluster.sizes.keySet()).get(random.nextInt(cluster.sizes.size()));
        switch (random.nextInt(17)) {
            case 0, 1 -> join(cluster, racks);
            case 2 -> cluster.stop(cluster.brokers.get(random.nextBoolean() ? broker.id : cluster.brokers.size()));
            case 3, 4, 5 ->
                cluster.brokers.values().stream().filter(one -> !one.up).forEach(cluster::start);
            case 6 -> cluster.changeController();
            case 7 -> disk.otherBytes = Math.max(0, (long) (0.9 * disk.totalBytes) - disk.usedBytes());
            case 8 -> {
                List<Integer> target = new ArrayList<>(cluster.brokers.keySet());
                Collections.shuffle(target, random);
                int replicas = cluster.partition(partition).replicas().size();
                cluster.reassign(partition, target.subList(0, replicas));
            }
            case 9 -> createTopic(cluster);
            case 10 -> cluster.order(BalanceOrder.EXECUTE, "");
            case 11 -> cluster.order(BalanceOrder.UNPIN, partition.topic());
            case 12 -> cluster.set(BalanceMode.SETTING, random.nextInt(3) == 0 ? "plan" : "auto");
            case 13 -> cluster.set(DrainedBrokers.SETTING, random.nextInt(3) == 0 ? "" : broker.id);
            case 14 ->
                cluster.brokers.values().stream()
                        .filter(one -> one.up && one.rack.isPresent() && one.rack.equals(broker.rack))
                        .forEach(cluster::stop);
            case 15 -> cluster.run(cluster.upBrokers().size() < cluster.brokers.size() ? 600 : 0);
            default -> {
                if (random.nextInt(3) == 0) {
                    cluster.order(BalanceOrder.DRAIN, broker.id + ":" + disk.path);
                }
            }
        }
    }

    /** At rest, each goal is met or the plan says why not. */
    private static void requireBalancedOrExplained(BalancedCluster cluster) {
        BalanceStatus status = cluster.round();
        assertThat(status.paused()).isNull();
        assertThat(status.moves()).isEmpty();
        List<String> unmet =
                status.unmet().stream().map(BalanceStatus.Unmet::goal).toList();
        if (!unmet.contains("disk") && !unmet.contains("drain")) {
            assertThat(cluster.brokers.values().stream().flatMap(broker -> broker.disks.stream()))
                    .allMatch(disk -> disk.percent() <= 80 || disk.usedBytes() == disk.otherBytes);
        }
        if (!unmet.contains("replicas")) {
            requireNearTheMean(cluster.replicas().values());
        }
        if (!unmet.contains("leaders")) {
            requireNearTheMean(cluster.leaders().values());
        }
    }

    /** Nothing moves within a tenth of a broker's share, and that share may itself be a tenth or one from the mean. */
    private static void requireNearTheMean(Collection<Integer> counts) {
        double mean = counts.stream().mapToInt(count -> count).average().orElseThrow();
        assertThat(counts).allMatch(count -> Math.abs(count - mean) <= 2.2 * Math.max(1, mean / 10), "near " + mean);
    }
}
