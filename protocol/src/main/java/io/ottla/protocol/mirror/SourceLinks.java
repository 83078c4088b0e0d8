package io.ottla.protocol.mirror;

import akka.actor.typed.ActorRef;
import akka.actor.typed.DispatcherSelector;
import io.ottla.actors.metadata.Links;
import io.ottla.actors.metadata.MetadataImage;
import io.ottla.actors.metadata.MirrorImage;
import io.ottla.actors.node.extension.OutboundContext;
import io.ottla.actors.partition.Partition;
import io.ottla.actors.partition.PartitionHandle;
import io.ottla.actors.partition.SourceFeed;
import io.ottla.actors.partition.SourceFeeds;
import io.ottla.actors.partition.state.FetchFrom;
import io.ottla.actors.partition.state.mirror.SourceAnswer;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

/** Runs one actor for each link while this node leads one of its partitions. Thread-safe. */
public final class SourceLinks implements SourceFeeds {
    private final OutboundContext context;
    private final Function<String, SourceNetwork> networks;
    private final Map<String, Running> running = new HashMap<>();

    private record Running(ActorRef<SourceActor.Command> actor, Set<SourceFeed> feeds) {}

    /** {@code networks} creates the network of the link with a given name. */
    public SourceLinks(OutboundContext context, Function<String, SourceNetwork> networks) {
        this.context = context;
        this.networks = networks;
    }

    @Override
    public synchronized SourceFeed open(MirrorImage mirror, PartitionHandle partition) {
        Running link = running.computeIfAbsent(mirror.link(), this::start);
        SourceFeed feed = new Feed(link, mirror, partition);
        link.feeds().add(feed);
        return feed;
    }

    private Running start(String link) {
        ActorRef<SourceActor.Command> actor = context.system()
                .systemActorOf(
                        SourceActor.create(context, link, this),
                        "link-" + link + "-" + UUID.randomUUID(),
                        DispatcherSelector.blocking());
        return new Running(actor, ConcurrentHashMap.newKeySet());
    }

    SourceNetwork network(String link) {
        return networks.apply(link);
    }

    /** Forgets a link that has no open feed. If this returns true, its actor must stop. */
    synchronized boolean retire(String link) {
        return running.computeIfPresent(link, (name, found) -> found.feeds().isEmpty() ? null : found) == null;
    }

    private final class Feed implements SourceFeed {
        private final Running link;
        private final SourcePartition partition;

        Feed(Running link, MirrorImage mirror, PartitionHandle handle) {
            this.link = link;
            this.partition = new SourcePartition(
                    handle.id().topicPartition(),
                    mirror.sourceTopicId(),
                    (answer, followsCuts) -> handle.tell(new Partition.FromSource(
                            this, forMirror(mirror, handle.id().topicPartition().topic(), answer), followsCuts)));
        }

        private SourceAnswer forMirror(MirrorImage mirror, String topic, SourceAnswer told) {
            MetadataImage image = context.metadata().image();
            SourceAnswer answer = told instanceof SourceAnswer.Batches all
                            && all.keepsAll()
                            && Links.keepsPolicy(image, mirror.link())
                    ? all.forOwnPolicy()
                    : told;
            if (!Links.keepsRetention(image, mirror.link(), topic)) {
                return answer;
            }
            if (answer instanceof SourceAnswer.OutOfRange range) {
                return new SourceAnswer.OutOfRange(range.logStartOffset(), range.highWatermark(), true);
            }
            return answer instanceof SourceAnswer.Batches batches ? batches.withoutLogStart() : answer;
        }

        @Override
        public void fetch(FetchFrom from) {
            link.actor().tell(new SourceActor.Fetch(partition, from));
        }

        @Override
        public void release() {
            link.actor().tell(new SourceActor.Release(partition));
        }

        @Override
        public void close() {
            link.actor().tell(new SourceActor.Remove(partition));
            link.feeds().remove(this);
        }
    }
}
