package io.ottla.actors.metadata;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.actors.metadata.MirroredPartition.End;
import io.ottla.actors.metadata.security.SecurityEvent;
import io.ottla.actors.metadata.tier.Copy;
import io.ottla.actors.metadata.tier.ManifestName;
import io.ottla.actors.metadata.tier.TierEvent;
import io.ottla.actors.metadata.tier.TierPointer;
import io.ottla.actors.metadata.tier.TierTotals;
import io.ottla.actors.metadata.tier.Tombstone;
import io.ottla.actors.metadata.tier.TopicBackup;
import io.ottla.actors.remote.Cbor;
import io.ottla.actors.remote.NodeAddress;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class MetadataEventSerializerTest {
    private final MetadataEventSerializer serializer = new MetadataEventSerializer();

    static Stream<MetadataEvent> events() {
        Uuid topic = Uuid.randomUuid();
        ConfigResource resource = ConfigResource.topic("orders");
        return Stream.of(
                new MetadataEvent.ControllerElected(1, 7),
                new MetadataEvent.BrokerRegistered(
                        1,
                        UUID.randomUUID(),
                        "host",
                        9092,
                        Optional.of("rack"),
                        new NodeAddress("host", 2551),
                        UUID.randomUUID(),
                        List.of(Uuid.randomUuid())),
                new MetadataEvent.BrokerRegistered(
                        1,
                        UUID.randomUUID(),
                        "host",
                        9092,
                        Optional.empty(),
                        NodeAddress.UNKNOWN,
                        new UUID(0, 0),
                        List.of()),
                new MetadataEvent.BrokerlessRegistered(
                        new MetadataEvent.BrokerRegistered(
                                4,
                                UUID.randomUUID(),
                                "host",
                                9092,
                                Optional.empty(),
                                NodeAddress.UNKNOWN,
                                new UUID(0, 4),
                                List.of()),
                        List.of("connect", "http")),
                new MetadataEvent.BrokerUnfenced(1),
                new MetadataEvent.BrokerFenced(1),
                new MetadataEvent.BrokerInControlledShutdown(1),
                new MetadataEvent.BrokerUnregistered(1),
                new MetadataEvent.TopicCreated("orders", topic, 3, List.of(List.of(1, 2), List.of(2, 1))),
                new MetadataEvent.TopicDeleted(topic),
                new MetadataEvent.PartitionsAdded(topic, List.of(List.of(1))),
                new MetadataEvent.PartitionsChanged(
                        List.of(new MetadataEvent.PartitionChange(topic, 0, 1, true, List.of(1, 2)))),
                new MetadataEvent.PartitionsChanged(List.of(new MetadataEvent.PartitionChange(
                        topic,
                        7,
                        PartitionImage.NO_LEADER,
                        true,
                        List.of(),
                        Optional.of(List.of(2)),
                        Optional.of(2),
                        Optional.of(List.of(1, 2, 3)),
                        Optional.of(List.of(3)),
                        Optional.of(List.of()),
                        Optional.of(List.of(1)),
                        Optional.of(2),
                        Optional.of(Mover.BALANCER),
                        Optional.of(true),
                        Optional.empty()))),
                new MetadataEvent.ReplicationFactorChanged(topic, 3),
                new MetadataEvent.FeatureChanged("transaction.version", 1),
                new MetadataEvent.ClusterLevelRaised(2),
                new MetadataEvent.LeaderEpochsSkipped(100),
                new MetadataEvent.MirrorChanged(
                        new Uuid(1, 2),
                        "east",
                        Uuid.ZERO_UUID,
                        MirrorImage.State.CLOSING,
                        List.of(new MetadataEvent.MirrorPartitionChange(
                                0, 65_536, MirroredPartition.NEW.withEnd(new End(9, 8, 3, 65_536, List.of("7:0")))))),
                new MetadataEvent.SecurityChanged(new SecurityEvent.FirstUserNamed("admin")),
                new MetadataEvent.ConfigChanged(resource, "retention.ms", Optional.of("5")),
                new MetadataEvent.ConfigChanged(resource, "retention.ms", Optional.empty()),
                new MetadataEvent.TiersChanged(List.of(
                        new TierEvent.StoreBound("00ff"),
                        new TierEvent.StoreReported(3, true),
                        new TierEvent.OutageReported(3, true),
                        new TierEvent.TopicSwitched(new Uuid(1, 2), true),
                        new TierEvent.FoldersAdopted(new Uuid(1, 2), List.of("old/topic")),
                        new TierEvent.PointerMoved(new Uuid(1, 2), 4, TierPointer.NONE),
                        new TierEvent.PointerMoved(
                                new Uuid(1, 2),
                                5,
                                new TierPointer(
                                        7,
                                        1,
                                        Optional.of(new ManifestName("c/t/5/m/7", -3, 10, 99)),
                                        12,
                                        1L << 40,
                                        65_536,
                                        new TierTotals(2, 1L << 33, 5, 20, 100, 4, List.of("3fa1")),
                                        Optional.of(15L),
                                        1L << 41)),
                        new TierEvent.TombstoneLeft(new Uuid(3, 4), List.of(), Map.of(), Optional.empty()),
                        new TierEvent.TombstoneLeft(
                                new Uuid(3, 4), List.of(), Map.of(), Optional.of(Tombstone.Kept.DELETED)),
                        new TierEvent.BackupChanged(
                                new Uuid(1, 2),
                                Optional.of(new Copy(new Uuid(5, 6), "00ff")),
                                Optional.of(new TopicBackup.Origin("old/topic", 9, true))),
                        new TierEvent.LoadChanged(new Uuid(1, 2), 4, Optional.of(TierPointer.NONE)),
                        new TierEvent.TombstoneRemoved(new Uuid(3, 4)))),
                new MetadataEvent.LeaderEpochRaised(new Uuid(1, 2), List.of(0, 1), 65_536),
                new MetadataEvent.ProducerIdsAllocated(Long.MAX_VALUE));
    }

    @ParameterizedTest
    @MethodSource("events")
    void readsWhatItWrote(MetadataEvent event) {
        assertThat(serializer.fromBinary(serializer.toBinary(event))).isEqualTo(event);
    }

    @Test
    void readsAChangeOfThePartitionsOfTheFirstVersion() throws IOException {
        Uuid topic = Uuid.randomUuid();
        Map<String, Object> change = Map.of(
                "topicId", topic.toString(), "partition", 3, "leader", 1, "newLeaderEpoch", true, "isr", List.of(1));
        byte[] stored = Cbor.mapper().writeValueAsBytes(Map.of("@e", "changed", "changes", List.of(change)));

        assertThat(serializer.fromBinary(stored))
                .isEqualTo(new MetadataEvent.PartitionsChanged(
                        List.of(new MetadataEvent.PartitionChange(topic, 3, 1, true, List.of(1)))));
    }

    @Test
    void everyKindOfEventIsTested() {
        assertThat(events().map(Object::getClass).distinct())
                .containsExactlyInAnyOrder(MetadataEvent.class.getPermittedSubclasses());
    }
}
