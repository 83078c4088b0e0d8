package io.ottla.actors.health.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.actors.metadata.ConfigResource;
import io.ottla.actors.metadata.DrainedBrokers;
import io.ottla.actors.metadata.MetadataEvent;
import io.ottla.actors.metadata.MetadataImage;
import io.ottla.actors.metadata.MetadataReplay;
import io.ottla.actors.remote.NodeAddress;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class VoterCountTest {
    @ParameterizedTest(name = "{0} brokers, {1} voters, at most {2}")
    @CsvSource({
        "1, 1, 3, false, false",
        "2, 1, 3, false, false",
        "3, 1, 3, true, true",
        "3, 2, 3, true, true",
        "3, 3, 3, false, false",
        "3, 1, 1, false, false",
        "4, 3, 5, false, false",
        "5, 3, 3, false, false",
        "5, 3, 4, false, false",
        "5, 3, 5, true, false",
        "5, 5, 5, false, false"
    })
    void comparesTheVotersWithWhatTheBrokersCallFor(
            int brokers, int voters, int most, boolean warns, boolean mustWait) {
        VoterCount count = new VoterCount(
                brokers(brokers), IntStream.rangeClosed(1, voters).boxed().toList(), List.of(), most);

        assertThat(count.findings()).hasSize(warns ? 1 : 0);
        assertThat(count.majorityDependsOn(1)).isEqualTo(mustWait);
    }

    @Test
    void aBrokerThatDoesNotVoteMayStopWhileVotersAreMissing() {
        assertThat(new VoterCount(brokers(3), List.of(1), List.of(), 3).majorityDependsOn(2))
                .isFalse();
    }

    @Test
    void aDecommissionedBrokerCallsForNoVoter() {
        MetadataImage image = MetadataReplay.replay(
                brokers(3),
                new MetadataEvent.ConfigChanged(
                        new ConfigResource(ConfigResource.Type.BROKER, ""), DrainedBrokers.SETTING, Optional.of("3")));
        VoterCount count = new VoterCount(image, List.of(1), List.of(), 3);

        assertThat(count.findings()).isEmpty();
        assertThat(count.majorityDependsOn(1)).isFalse();
    }

    @Test
    void namesVotersThatAreFencedOrUnregistered() {
        MetadataImage image = MetadataReplay.replay(brokers(2), registered(3));

        assertThat(new VoterCount(image, List.of(1, 3, 4), List.of(3), 3).findings())
                .extracting(Finding::subject)
                .containsExactly("node 3", "node 4");
    }

    @Test
    void aVoterThatStoresNothingIsNamedAndIsTheOnlyOneThatMayStop() {
        VoterCount count = new VoterCount(brokers(3), List.of(1, 2, 3), List.of(3), 3);

        assertThat(count.findings()).extracting(Finding::subject).containsExactly("node 3");
        assertThat(count.majorityDependsOn(1)).isTrue();
        assertThat(count.majorityDependsOn(3)).isFalse();
    }

    @ParameterizedTest
    @CsvSource({"a a b c, node 4 should get one", "a a b b,", "a b c c,", "a a a a,"})
    void warnsOnlyWhileAVoteCouldMoveToABetterRack(String racks, String warning) {
        MetadataImage image = MetadataImage.EMPTY;
        for (int id = 1; id <= 4; id++) {
            image = MetadataReplay.replay(
                    image,
                    List.of(
                            registered(id, Optional.of(racks.split(" ", -1)[id - 1])),
                            new MetadataEvent.BrokerUnfenced(id)));
        }
        List<Finding> findings = new VoterCount(image, List.of(1, 2, 3), List.of(), 3).findings();

        assertThat(findings)
                .hasSize(warning == null ? 0 : 1)
                .allMatch(one -> one.toString().contains(warning));
        MetadataImage drained = MetadataReplay.replay(
                image,
                new MetadataEvent.ConfigChanged(
                        new ConfigResource(ConfigResource.Type.BROKER, ""), DrainedBrokers.SETTING, Optional.of("4")));
        assertThat(new VoterCount(drained, List.of(1, 2, 3), List.of(), 3).findings())
                .isEmpty();
    }

    private static MetadataImage brokers(int count) {
        MetadataImage image = MetadataImage.EMPTY;
        for (int id = 1; id <= count; id++) {
            image = MetadataReplay.replay(image, List.of(registered(id), new MetadataEvent.BrokerUnfenced(id)));
        }
        return image;
    }

    private static MetadataEvent registered(int id) {
        return registered(id, Optional.empty());
    }

    private static MetadataEvent registered(int id, Optional<String> rack) {
        return new MetadataEvent.BrokerRegistered(
                id, new UUID(1, id), "host", 9092, rack, NodeAddress.UNKNOWN, new UUID(0, id), List.of());
    }
}
