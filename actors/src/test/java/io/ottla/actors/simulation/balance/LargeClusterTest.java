package io.ottla.actors.simulation.balance;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.actors.config.BrokerSettings;
import io.ottla.actors.controller.LoadReport;
import io.ottla.actors.controller.LoadReport.DirectoryLoad;
import io.ottla.actors.controller.LoadReport.ReplicaLoad;
import io.ottla.actors.controller.LoadReport.TopicLoad;
import io.ottla.actors.controller.state.balance.BalanceSettings;
import io.ottla.actors.controller.state.balance.Balancer;
import io.ottla.actors.metadata.MetadataEvent;
import io.ottla.actors.metadata.MetadataImage;
import io.ottla.actors.metadata.MetadataReplay;
import io.ottla.actors.metadata.PartitionImage;
import io.ottla.actors.metadata.TopicImage;
import io.ottla.actors.remote.NodeAddress;
import io.ottla.balance.BalanceStatus;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.IntStream;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Plans for 100 brokers with 200,000 partitions of three replicas. */
@Tag("long")
@Tag("part:cluster")
class LargeClusterTest {
    private static final int BROKERS = 100;
    private static final int PARTITIONS = 200_000;

    @ParameterizedTest
    @CsvSource({"100, 0, 1", "10000, 3, 1", "1, 0, 1", "100, 3, 10"})
    void newBrokersGetTheirShareByTheFewestMoves(int partitionsPerTopic, int racks, int added) {
        MetadataImage image = image(partitionsPerTopic, racks, added);
        List<LoadReport> reports = reports(image);

        BalanceStatus status = new Balancer()
                .round(image, reports, BalanceSettings.of(BrokerSettings.defaults(), image), 0)
                .status();

        double share = 3.0 * PARTITIONS / (BROKERS + added);
        assertThat(status.brokers()).allSatisfy(broker -> {
            assertThat((double) broker.replicasAfter()).isBetween(share * 0.95, share * 1.05);
            assertThat(broker.leadersAfter()).isBetween((int) (share / 3), (int) (share / 3) + 1);
        });
        assertThat(status.bytesRemaining() / BalancedCluster.GB)
                .isLessThan((long) ((added + (racks == 0 ? 0 : 1)) * share * 1.1));
        assertThat(status.unmet()).isEmpty();
    }

    private static MetadataImage image(int partitionsPerTopic, int racks, int added) {
        List<MetadataEvent> events = new ArrayList<>(List.of(new MetadataEvent.ClusterLevelRaised(5)));
        for (int id = 0; id < BROKERS + added; id++) {
            Optional<String> rack = racks == 0 ? Optional.empty() : Optional.of("rack-" + id % racks);
            events.add(new MetadataEvent.BrokerRegistered(
                    id, new UUID(0, id), "host", 9092, rack, NodeAddress.UNKNOWN, new UUID(0, id), List.of()));
            events.add(new MetadataEvent.BrokerUnfenced(id));
        }
        for (int first = 0; first < PARTITIONS; first += partitionsPerTopic) {
            List<List<Integer>> assignments = IntStream.range(first, first + partitionsPerTopic)
                    .mapToObj(number -> replicas(number, racks))
                    .toList();
            events.add(new MetadataEvent.TopicCreated("t" + first, new Uuid(1, first), 3, assignments));
        }
        return MetadataReplay.replay(MetadataImage.EMPTY, events);
    }

    /** With racks, broker 99 starts empty, so that each rack has a third of the replicas on as many brokers. */
    private static List<Integer> replicas(int number, int racks) {
        int ring = racks == 0 ? BROKERS : BROKERS - 1;
        int step = 1 + 3 * (number / ring % 10);
        return List.of(number % ring, (number + step) % ring, (number + 2 * step) % ring);
    }

    private static List<LoadReport> reports(MetadataImage image) {
        Map<Integer, List<TopicLoad>> held = new HashMap<>();
        for (TopicImage topic : image.topics().all()) {
            Map<Integer, List<ReplicaLoad>> ofTopic = new HashMap<>();
            for (PartitionImage partition : topic.partitions()) {
                ReplicaLoad load = new ReplicaLoad(partition.partition(), 0, -1, false, BalancedCluster.GB, 0, false);
                partition
                        .replicas()
                        .forEach(id -> ofTopic.computeIfAbsent(id, unused -> new ArrayList<>())
                                .add(load));
            }
            ofTopic.forEach((id, loads) ->
                    held.computeIfAbsent(id, unused -> new ArrayList<>()).add(new TopicLoad(topic.id(), loads)));
        }
        long total = 20_000 * BalancedCluster.GB;
        return image.brokers().values().stream()
                .map(broker -> new LoadReport(
                        broker.id(),
                        broker.incarnation(),
                        image.sequenceNr(),
                        List.of(new DirectoryLoad("/disk", total, total * 2 / 3, false, false, false)),
                        held.getOrDefault(broker.id(), List.of())))
                .toList();
    }
}
