package io.ottla.actors.controller.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.actors.controller.Controller.ConfigChange;
import io.ottla.actors.controller.Controller.ConfigResult;
import io.ottla.actors.controller.Controller.MirrorReport;
import io.ottla.actors.controller.Controller.MorePartitions;
import io.ottla.actors.metadata.ConfigResource;
import io.ottla.actors.metadata.MetadataEvent;
import io.ottla.actors.metadata.MetadataEvent.MirrorPartitionChange;
import io.ottla.actors.metadata.MetadataImage;
import io.ottla.actors.metadata.MetadataReplay;
import io.ottla.actors.metadata.MirrorImage;
import io.ottla.actors.metadata.MirroredPartition;
import io.ottla.actors.metadata.MirroredPartition.End;
import io.ottla.actors.metadata.PartitionImage;
import io.ottla.actors.metadata.TopicImage;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Stream;
import org.apache.kafka.common.protocol.Errors;

/** The metadata of two brokers with the link "east", changed by the controller's real rules. Its topic is "orders". */
public final class LinkedCluster {
    private final TopicDecisions topics = new TopicDecisions(new ControllerDefaults(1, 2, 1_000), new Random(1));
    private MetadataImage image = Clusters.of(2);

    private LinkedCluster() {
        change("/links/east", "create", "bootstrap.servers=east:9092", "source.cluster.id=east-id");
    }

    /** A cluster whose topic is a mirror. */
    public static LinkedCluster withMirror(int partitions, String... arguments) {
        LinkedCluster cluster = new LinkedCluster();
        Stream<String> all = Stream.concat(Stream.of("link=east", "partitions=" + partitions), Stream.of(arguments));
        cluster.command("create", all.toArray(String[]::new));
        return cluster;
    }

    /** The same at level 4. */
    public static LinkedCluster withFirstCopy() {
        LinkedCluster cluster = new LinkedCluster();
        cluster.command("create", "link=east", "partitions=1");
        return cluster;
    }

    /** A cluster whose topic is an ordinary one. */
    public static LinkedCluster withTopic() {
        LinkedCluster cluster = new LinkedCluster();
        cluster.image = Clusters.with(cluster.image, "orders", 2, List.of(List.of(1, 2)));
        return cluster;
    }

    /** Runs a command for the topic, which must succeed. */
    public void command(String action, String... arguments) {
        assertThat(change("/mirrors/orders", action, arguments)).isEmpty();
    }

    /** Returns the refusal, or an empty text. Arguments are NAME=VALUE. */
    String change(String path, String action, String... arguments) {
        Map<String, Optional<String>> values = new HashMap<>();
        values.put("action", Optional.of(action));
        for (String argument : arguments) {
            String[] parts = argument.split("=");
            values.put(parts[0], Optional.of(parts[1]));
        }
        Decision<ConfigResult> decision =
                LinkDecisions.alter(image, new ConfigChange(ConfigResource.topic(path), values), topics);
        image = MetadataReplay.replay(image, decision.events());
        return decision.answer().message();
    }

    Errors addPartitions(int total) {
        return topics.grow(image, new MorePartitions("orders", total, List.of()))
                .answer()
                .error();
    }

    public void report(MirrorReport report) {
        image = MetadataReplay.replay(image, MirrorReportDecisions.decide(image, List.of(report)));
    }

    /** What the current leader of a partition reports when it has ended at this offset. */
    public MirrorReport ended(int number, long offset) {
        PartitionImage partition = topic().partitions().get(number);
        int epoch = partition.leaderEpoch();
        MirroredPartition state = mirror().partition(number).withEnd(new End(offset, offset, 0, epoch, List.of()));
        return new MirrorReport(
                topic().id(), partition.partitionEpoch(), new MirrorPartitionChange(number, epoch, state));
    }

    /** Makes the other broker the leader of partition 0. */
    public void moveLeader() {
        apply(new MetadataEvent.PartitionsChanged(List.of(new MetadataEvent.PartitionChange(
                topic().id(), 0, 3 - partition().leader(), true, List.of(1, 2)))));
    }

    public void apply(MetadataEvent event) {
        image = MetadataReplay.replay(image, event);
    }

    public MetadataImage image() {
        return image;
    }

    public TopicImage topic() {
        return Clusters.topic(image, "orders");
    }

    public PartitionImage partition() {
        return topic().partitions().get(0);
    }

    public MirrorImage mirror() {
        return topic().mirror().orElseThrow();
    }
}
