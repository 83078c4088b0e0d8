package io.ottla.actors.controller.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.actors.config.TierSettings;
import io.ottla.actors.controller.AlterTiers;
import io.ottla.actors.controller.Controller;
import io.ottla.actors.controller.TierChange;
import io.ottla.actors.controller.state.partition.PartitionRules;
import io.ottla.actors.controller.state.upkeep.Upkeep;
import io.ottla.actors.controller.state.upkeep.UpkeepSettings;
import io.ottla.actors.metadata.ConfigResource;
import io.ottla.actors.metadata.MetadataEvent;
import io.ottla.actors.metadata.MetadataImage;
import io.ottla.actors.metadata.MetadataImageCodec;
import io.ottla.actors.metadata.MetadataReplay;
import io.ottla.actors.metadata.PartitionImage;
import io.ottla.actors.metadata.tier.ManifestName;
import io.ottla.actors.metadata.tier.TierPointer;
import io.ottla.actors.metadata.tier.TierTotals;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;

/** Broker 1 leads the topic "orders" in epoch 0. */
class TierDecisionsTest {
    private static final String STORE = "00ff";

    private MetadataImage image = Clusters.with(Clusters.of(2), "orders", 2, List.of(List.of(1, 2)));
    private final Uuid topic = Clusters.topic(image, "orders").id();

    private Errors ask(int broker, TierChange change) {
        AlterTiers request =
                new AlterTiers(broker, image.brokers().get(broker).epoch(), List.of(change), TestRefs.nobody());
        Decision<AlterTiers.Result> decision = new TierDecisions(
                        new TopicDecisions(new ControllerDefaults(1, 1, 100), new Random(1)), PartitionRules.DEFAULT)
                .alter(image, request, change);
        image = MetadataReplay.replay(image, decision.events());
        return decision.answer().error();
    }

    /** Returns the words of a refusal. */
    private String enable() {
        return set(Map.of(TierSettings.ENABLE, Optional.of("true")));
    }

    private String switchOff() {
        return set(
                Map.of(TierSettings.ENABLE, Optional.of("false"), "remote.log.delete.on.disable", Optional.of("true")));
    }

    private String set(Map<String, Optional<String>> values) {
        Controller.ConfigChange change = new Controller.ConfigChange(ConfigResource.topic("orders"), values);
        Decision<Controller.ConfigResult> decision = new ConfigDecisions(PartitionRules.DEFAULT).alter(image, change);
        image = MetadataReplay.replay(image, decision.events());
        return decision.answer().message();
    }

    private void switchOn() {
        ask(1, new TierChange.BindStore(Optional.empty(), STORE));
        ask(2, new TierChange.ReportStore(STORE, true));
        enable();
    }

    private TierChange round(int leaderEpoch, long version, long end) {
        ManifestName manifest = new ManifestName("m/" + version + "-" + leaderEpoch + "-" + end, 0, 0, 0);
        return new TierChange.Publish(
                topic,
                0,
                leaderEpoch,
                new TierPointer(version, 0, Optional.of(manifest), 0, end, 0, TierTotals.NONE, Optional.empty(), end));
    }

    private TierPointer pointer() {
        return image.tiers().topic(topic).pointer(0);
    }

    @Test
    void everyLiveBrokerMustHaveFoundTheStore() {
        ask(1, new TierChange.BindStore(Optional.empty(), STORE));
        ask(2, new TierChange.ReportStore("another", true));

        assertThat(enable()).contains("Broker 2 has not found the store");
        image = Clusters.fenced(image, 2);
        enable();
        assertThat(image.tiers().isInUse()).isTrue();
    }

    private int leaderAfter(Upkeep upkeep, long... timesMs) {
        for (long nowMs : timesMs) {
            image = MetadataReplay.replay(image, upkeep.tend(image, nowMs));
        }
        return Clusters.partition(image, "orders", 0).leader();
    }

    @Test
    void aLeaderWithoutTheStoreHandsOverUntilItHasItAgain() {
        Upkeep upkeep = new Upkeep(new UpkeepSettings(true, 1_000, 60_000), PartitionRules.DEFAULT);
        switchOn();
        ask(1, new TierChange.ReportOutage(true));

        assertThat(leaderAfter(upkeep, 0, 59_000)).isEqualTo(1);
        assertThat(leaderAfter(upkeep, 60_000)).isEqualTo(2);
        assertThat(Clusters.partition(image, "orders", 0).isr()).containsExactly(1, 2);
        MetadataImage handedOver = image;
        leaderAfter(upkeep, 120_000, 180_000);
        assertThat(image.topics()).isEqualTo(handedOver.topics());

        ask(1, new TierChange.ReportOutage(false));
        assertThat(leaderAfter(upkeep, 200_000)).isEqualTo(1);
    }

    @Test
    void anOutageForAllMovesNoLeader() {
        Upkeep upkeep = new Upkeep(new UpkeepSettings(false, 1_000, 60_000), PartitionRules.DEFAULT);
        switchOn();

        ask(1, new TierChange.ReportOutage(true));
        leaderAfter(upkeep, 0, 45_000);
        ask(2, new TierChange.ReportOutage(true));
        leaderAfter(upkeep, 46_000, 600_000);
        ask(2, new TierChange.ReportOutage(false));
        leaderAfter(upkeep, 601_000, 645_000);
        ask(1, new TierChange.ReportOutage(false));

        assertThat(leaderAfter(upkeep, 646_000, 900_000)).isEqualTo(1);
    }

    @Test
    void aLeaderThatHasNotServedGivesWayOnlyToAReplicaWithTheStore() {
        switchOn();
        ask(1, round(0, 1, 10));
        TierChange giveWay = new TierChange.GiveWay(topic, 0, 0);
        MetadataImage before = image;

        ask(1, giveWay);
        ask(1, new TierChange.ReportOutage(true));
        ask(2, new TierChange.ReportOutage(true));
        ask(1, giveWay);
        ask(2, new TierChange.ReportOutage(false));
        assertThat(ask(2, giveWay)).isEqualTo(Errors.FENCED_LEADER_EPOCH);
        assertThat(image.topics()).isEqualTo(before.topics());

        ask(1, giveWay);
        assertThat(Clusters.partition(image, "orders", 0).leader()).isEqualTo(2);
    }

    @Test
    void aRepairReplacesOnlyTheManifestThatItHasSeen() {
        switchOn();
        ask(1, round(0, 1, 10));
        TierPointer repaired = ((TierChange.Publish) round(0, 2, 10)).round();
        TierPointer shorter = ((TierChange.Publish) round(0, 2, 9)).round();

        assertThat(ask(2, new TierChange.Repair(topic, 0, shorter))).isEqualTo(Errors.INVALID_UPDATE_VERSION);
        assertThat(ask(2, new TierChange.Repair(topic, 0, repaired))).isEqualTo(Errors.NONE);
        assertThat(ask(2, new TierChange.Repair(topic, 0, repaired))).isEqualTo(Errors.INVALID_UPDATE_VERSION);
        assertThat(ask(1, round(0, 3, 20))).isEqualTo(Errors.FENCED_LEADER_EPOCH);
        assertThat(pointer().manifest()).isEqualTo(repaired.manifest());
    }

    @Test
    void aStoreInUseIsNeverReplaced() {
        switchOn();
        image = Clusters.fenced(image, 2);

        ask(1, new TierChange.BindStore(Optional.of(STORE), "another"));

        assertThat(image.tiers().storeId()).contains(STORE);
    }

    @Test
    void onlyTheNextVersionOfTheCurrentLeaderIsCommitted() {
        switchOn();

        assertThat(ask(1, round(0, 1, 10))).isEqualTo(Errors.NONE);
        assertThat(ask(1, round(0, 1, 10))).as("a repetition").isEqualTo(Errors.NONE);
        assertThat(ask(1, round(0, 1, 20))).isEqualTo(Errors.INVALID_UPDATE_VERSION);
        assertThat(ask(1, round(0, 3, 20))).isEqualTo(Errors.INVALID_UPDATE_VERSION);
        assertThat(ask(1, round(0, 2, 9))).isEqualTo(Errors.INVALID_UPDATE_VERSION);
        assertThat(ask(2, round(0, 2, 20))).isEqualTo(Errors.FENCED_LEADER_EPOCH);
        assertThat(ask(1, round(1, 2, 20))).isEqualTo(Errors.FENCED_LEADER_EPOCH);

        assertThat(pointer().end()).isEqualTo(10);
        assertThat(Clusters.partition(image, "orders", 0).partitionEpoch()).isZero();
    }

    @Test
    void aRoundThatBeganBeforeADeletionDoesNotUndoIt() {
        switchOn();
        ask(1, new TierChange.Advance(topic, 0, 0, 7));

        ask(1, round(0, 1, 10));
        ask(1, new TierChange.Advance(topic, 0, 0, 3));

        assertThat(pointer().start()).isEqualTo(7);
    }

    @Test
    void switchingOffLeavesOnlyTheLeaderElectableUntilTheFollowersHaveItsLog() {
        switchOn();
        ask(1, round(0, 1, 10));

        assertThat(switchOff()).isEmpty();

        PartitionImage partition = Clusters.partition(image, "orders", 0);
        assertThat(partition.isr()).containsExactly(1);
        assertThat(partition.elr()).isEmpty();
        assertThat(partition.emptied()).containsExactly(2);
        assertThat(partition.leaderEpoch()).isEqualTo(1);
    }

    @Test
    void switchingOffBeforeTheStoreHasARecordChangesNoPartition() {
        switchOn();
        PartitionImage before = Clusters.partition(image, "orders", 0);

        switchOff();

        assertThat(Clusters.partition(image, "orders", 0)).isEqualTo(before);
    }

    @Test
    void switchingOffNeedsALeader() {
        switchOn();
        ask(1, round(0, 1, 10));
        image = MetadataReplay.replay(
                image,
                new MetadataEvent.PartitionsChanged(List.of(
                        new MetadataEvent.PartitionChange(topic, 0, PartitionImage.NO_LEADER, true, List.of()))));

        assertThat(switchOff()).contains("orders-0 has no leader", "[1, 2]");
        assertThat(image.tiers().isInUse()).isTrue();
    }

    @Test
    void aSnapshotKeepsPointersAndTombstones() {
        switchOn();
        ask(1, round(0, 1, 10));
        MetadataImage deleted = MetadataReplay.replay(image, new MetadataEvent.TopicDeleted(topic));

        assertThat(deleted.tiers().tombstones()).containsOnlyKeys(topic);
        for (MetadataImage one : List.of(image, deleted)) {
            assertThat(MetadataImageCodec.decode(MetadataImageCodec.encode(one)))
                    .isEqualTo(one);
        }
    }
}
