package io.ottla.server.parts;

import io.ottla.actors.metadata.Links;
import io.ottla.actors.metadata.MetadataImage;
import io.ottla.actors.metadata.MirrorImage;
import io.ottla.actors.metadata.MirroredPartition;
import io.ottla.actors.metadata.TopicImage;
import io.ottla.actors.metadata.tier.TopicBackup;
import io.ottla.actors.mirror.LinkDescriptions;
import io.ottla.actors.mirror.LinkPolicy;
import io.ottla.actors.mirror.LinkSecrets;
import io.ottla.actors.partition.PartitionHandle;
import io.ottla.actors.partition.state.mirror.MirrorProgress;
import io.ottla.parts.MirrorState;
import io.ottla.parts.NodeMirrors;
import io.ottla.protocol.Broker;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.common.TopicPartition;

/** Shows a broker's links and mirrors to the parts of its node. */
record BrokerMirrors(Broker broker) implements NodeMirrors {
    /** An idle partition hears from its source every 2 s. */
    private static final long SILENT_AFTER_MS = 5_000;

    @Override
    public Set<String> links() {
        return Links.names(broker.metadata().image());
    }

    @Override
    public Map<String, String> settings(String link) {
        return LinkSecrets.reveal(
                broker.metadata().image(), link, broker.settings().get());
    }

    @Override
    public Map<String, String> resolve(Map<String, String> settings) {
        return LinkSecrets.resolve(settings, broker.settings().get());
    }

    @Override
    public Optional<String> needsTrust(String link, Set<String> changed, Map<String, String> given) {
        return LinkPolicy.needsTrust(changed, given, broker.metadata().image().config(Links.resource(link)));
    }

    @Override
    public boolean isNode(InetAddress address) {
        return LinkPolicy.isNode(address, broker.metadata().image());
    }

    @Override
    public Optional<String> writeRefusal(String topic) {
        return broker.metadata().image().topics().topic(topic).flatMap(TopicImage::writeRefusal);
    }

    @Override
    public List<NodeMirrors.Progress> progress() {
        List<NodeMirrors.Progress> all = new ArrayList<>();
        for (TopicImage topic : broker.metadata().image().topics().all()) {
            topic.mirror().ifPresent(mirror -> {
                for (int number = 0; number < mirror.partitions().size(); number++) {
                    progressOf(mirror, new TopicPartition(topic.name(), number)).ifPresent(all::add);
                }
            });
        }
        return all;
    }

    @Override
    public long generation(String topic) {
        long ofLink = broker.metadata()
                .image()
                .topics()
                .topic(topic)
                .map(Links::generation)
                .orElse(0L);
        return ofLink == 0 && origin(topic).isPresent() ? -1 : ofLink;
    }

    /** A topic that was restored from a backup is another cluster's, as one is after a failover. */
    private Optional<TopicBackup.Origin> origin(String topic) {
        MetadataImage image = broker.metadata().image();
        return image.topics()
                .topic(topic)
                .flatMap(found -> image.tiers().backup(found.id()).origin());
    }

    @Override
    public long mirroredTo(String topic) {
        return broker.metadata()
                .image()
                .topics()
                .topic(topic)
                .flatMap(TopicImage::mirror)
                .flatMap(mirror -> mirror.partition(0).end())
                .map(MirroredPartition.End::offset)
                .or(() -> origin(topic).map(TopicBackup.Origin::firstEnd))
                .orElse(0L);
    }

    private Optional<NodeMirrors.Progress> progressOf(MirrorImage mirror, TopicPartition id) {
        PartitionHandle handle = broker.partitions().find(id);
        MirrorProgress progress = handle == null ? null : handle.mirrorProgress();
        if (progress == null) {
            return Optional.empty();
        }
        MirrorState state = MirrorState.of(LinkDescriptions.state(mirror, id.partition()));
        long behindMs =
                progress.syncedAtMs() == 0 ? -1 : Math.max(0, broker.clock().millis() - progress.syncedAtMs());
        boolean silent = progress.lagRecords() == 0 && behindMs > SILENT_AFTER_MS;
        // A partition that does not copy does not hear of the source's end.
        boolean known = state == MirrorState.MIRRORING && progress.lagRecords() >= 0 && !silent;
        return Optional.of(new NodeMirrors.Progress(
                mirror.link(),
                id.topic(),
                id.partition(),
                state,
                known ? progress.lagRecords() : -1,
                known ? progress.lagBytes() : -1,
                known && progress.lagRecords() == 0 ? 0 : behindMs,
                progress.copiedRecords(),
                progress.copiedBytes(),
                mirror.partition(id.partition()).lostRecords()));
    }
}
