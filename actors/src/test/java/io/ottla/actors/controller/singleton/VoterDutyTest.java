package io.ottla.actors.controller.singleton;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.actors.journal.state.VoterCandidate;
import io.ottla.actors.metadata.ConfigResource;
import io.ottla.actors.metadata.MetadataEvent;
import io.ottla.actors.metadata.MetadataImage;
import io.ottla.actors.metadata.MetadataReplay;
import io.ottla.actors.remote.NodeAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class VoterDutyTest {
    private final List<List<VoterCandidate>> told = new ArrayList<>();
    private final List<Set<Integer>> decommissioned = new ArrayList<>();
    private final VoterDuty duty = new VoterDuty(told::add, decommissioned::add);
    private final MetadataImage two = registered(registered(MetadataImage.EMPTY, 2), 1);

    @Test
    void tellsTheRegisteredBrokersWhenTheyHaveChanged() {
        duty.follow(two);
        duty.follow(MetadataReplay.replay(two, new MetadataEvent.ProducerIdsAllocated(1)));
        duty.follow(MetadataReplay.replay(two, new MetadataEvent.BrokerUnfenced(1)));

        assertThat(told).hasSize(2);
        assertThat(told.get(0)).extracting(VoterCandidate::nodeId).containsExactly(1, 2);
        assertThat(told.get(1)).extracting(VoterCandidate::live).containsExactly(true, false);
    }

    @Test
    void aBrokerMayVoteAgainWhenItsDecommissionIsUndone() {
        duty.follow(drained(two, "2"));
        duty.follow(drained(two, "2"));
        duty.follow(drained(two, ""));
        duty.follow(drained(two, "2"));

        assertThat(decommissioned).containsExactly(Set.of(2), Set.of(), Set.of(2));
    }

    @Test
    void aBrokerThatWasDecommissionedAndUnregisteredMayVoteOnlyWhenItRegistersAgain() {
        MetadataImage gone = MetadataReplay.replay(two, new MetadataEvent.BrokerUnregistered(2));
        duty.follow(drained(two, "2"));
        duty.follow(gone);
        assertThat(decommissioned).containsExactly(Set.of(2));

        duty.follow(registered(gone, 2));

        assertThat(decommissioned).containsExactly(Set.of(2), Set.of());
    }

    @Test
    void anUnregisteredBrokerGivesItsVoteUpAtOnceIfThreeOthersAreLeft() {
        MetadataImage four = registered(registered(two, 3), 4);
        MetadataImage three = MetadataReplay.replay(four, new MetadataEvent.BrokerUnregistered(1));
        duty.follow(four);
        duty.follow(three);
        duty.follow(MetadataReplay.replay(three, new MetadataEvent.BrokerUnregistered(2)));

        assertThat(decommissioned).containsExactly(Set.of(1));
    }

    private static MetadataImage drained(MetadataImage image, String ids) {
        ConfigResource cluster = new ConfigResource(ConfigResource.Type.BROKER, "");
        return MetadataReplay.replay(
                image, new MetadataEvent.ConfigChanged(cluster, "ottla.decommission.brokers", Optional.of(ids)));
    }

    private static MetadataImage registered(MetadataImage image, int id) {
        return MetadataReplay.replay(
                image,
                new MetadataEvent.BrokerRegistered(
                        id,
                        new UUID(0, id),
                        "host",
                        9092,
                        Optional.empty(),
                        new NodeAddress("host", 2550 + id),
                        new UUID(1, id),
                        List.of()));
    }
}
