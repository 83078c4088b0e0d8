package io.ottla.actors.controller.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.actors.controller.DamagedLog;
import io.ottla.actors.controller.state.partition.PartitionRules;
import io.ottla.actors.controller.state.partition.ReportedLogs;
import io.ottla.actors.controller.state.partition.StallBook;
import io.ottla.actors.controller.state.upkeep.LeaderBalance;
import io.ottla.actors.metadata.MetadataImage;
import io.ottla.actors.metadata.MetadataReplay;
import io.ottla.actors.metadata.PartitionImage;
import io.ottla.actors.metadata.TopicImage;
import io.ottla.actors.partition.state.Losses;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Safety rule R11, for a partition on the nodes 1, 2 and 3 that needs two in sync. Node 1 leads. */
class DamageDecisionsTest {
    private final PartitionRules rules = new PartitionRules(2, false, new ReportedLogs(), new StallBook());
    private MetadataImage image = Clusters.with(Clusters.of(3), "orders", 3, List.of(List.of(1, 2, 3)));

    @Test
    void aDamagedFollowerIsCopiedAgainInANewLeaderEpochAndOnlyOnce() {
        decide(damaged(2));
        decide(damaged(2));

        assertThat(partition().isr()).containsExactly(1, 3);
        assertThat(partition().isToBeCopied(2)).isTrue();
        assertThat(partition().leaderEpoch()).isEqualTo(1);
    }

    @Test
    void anIntactReplicaLeadsAndTheSecondRepairWaitsForTheFirst() {
        decide(damaged(1, 2));
        decide(damaged(2));

        assertThat(partition().leader()).isEqualTo(3);
        assertThat(partition().isr()).containsExactlyInAnyOrder(2, 3);
    }

    @Test
    void aReplicaThatCanFillItsHoleOnlyGivesItsLeadershipAway() {
        Map<UUID, List<DamagedLog>> damage = damaged();
        damage.put(incarnation(1), List.of(new DamagedLog(topic().id(), 0, false)));

        decide(damage);

        assertThat(partition().leader()).isEqualTo(2);
        assertThat(partition().isr()).hasSize(3);
    }

    @Test
    void theLeadershipReturnsOnlyAfterTheRepair() {
        Map<UUID, List<DamagedLog>> damage = damaged();
        damage.put(incarnation(1), List.of(new DamagedLog(topic().id(), 0, false)));

        decide(damage);
        assertThat(new LeaderBalance(rules).round(image)).isEmpty();

        decide(damaged());
        image = MetadataReplay.replay(image, new LeaderBalance(rules).round(image));
        assertThat(partition().leader()).isEqualTo(1);
    }

    @Test
    void aReplicaThatCountsForNothingStillKeepsALogThatItCanFill() {
        decide(damaged(2));

        assertThat(Losses.ordersCopy(partition(), 2, true)).isTrue();
        assertThat(Losses.ordersCopy(partition(), 2, false)).isFalse();
        assertThat(Losses.ordersCopy(partition(), 3, true)).isFalse();
    }

    @Test
    void nothingIsGivenUpWhileNoIntactReplicaIsInSync() {
        image = Clusters.fenced(image, 3);
        PartitionImage before = partition();

        decide(damaged(1, 2));

        assertThat(partition()).isEqualTo(before);
    }

    @Test
    void aNodeThatDoesNotCheckOrCannotNameAllItsDamageIsNotKnownToBeIntact() {
        Map<UUID, List<DamagedLog>> damage = damaged(1);
        damage.remove(incarnation(2));
        damage.put(
                incarnation(3),
                IntStream.rangeClosed(1, DamagedLog.MAX_NAMED)
                        .mapToObj(other -> new DamagedLog(topic().id(), other, true))
                        .toList());

        decide(damage);

        assertThat(partition().partitionEpoch()).isZero();
    }

    private Map<UUID, List<DamagedLog>> damaged(Integer... ids) {
        Map<UUID, List<DamagedLog>> damage = new HashMap<>();
        for (int id = 1; id <= 3; id++) {
            damage.put(
                    incarnation(id),
                    List.of(ids).contains(id) ? List.of(new DamagedLog(topic().id(), 0, true)) : List.of());
        }
        return damage;
    }

    private void decide(Map<UUID, List<DamagedLog>> damage) {
        image = MetadataReplay.replay(image, new DamageDecisions(rules).decide(image, new KnownDamage(damage)));
    }

    private UUID incarnation(int id) {
        return image.node(id).orElseThrow().incarnation();
    }

    private TopicImage topic() {
        return image.topics().topic("orders").orElseThrow();
    }

    private PartitionImage partition() {
        return topic().partition(0).orElseThrow();
    }
}
