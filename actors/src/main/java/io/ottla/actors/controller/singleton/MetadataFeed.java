package io.ottla.actors.controller.singleton;

import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.AbstractBehavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.Receive;
import io.ottla.actors.controller.BrokerLink;
import io.ottla.actors.controller.BrokerLink.Content;
import io.ottla.actors.controller.BrokerLink.MetadataPart;
import io.ottla.actors.controller.state.feed.FeedBook;
import io.ottla.actors.controller.state.feed.RecentEvents;
import io.ottla.actors.metadata.BrokerImage;
import io.ottla.actors.metadata.MetadataEvent;
import io.ottla.actors.metadata.MetadataEventsCodec;
import io.ottla.actors.metadata.MetadataImage;
import io.ottla.actors.metadata.MetadataImageCodec;
import io.ottla.actors.remote.ClusterGate;
import io.ottla.actors.remote.NodeActors;
import io.ottla.actors.remote.NodeAddress;
import io.ottla.actors.remote.Parts;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.UUID;

/**
 * Sends committed metadata to the brokers during one writer's session, and resends what they miss (safety rule C5). It
 * is a separate actor so that a large image does not delay heartbeats.
 */
final class MetadataFeed extends AbstractBehavior<MetadataFeed.Command> {
    private final long epoch;
    private final ClusterGate cluster;
    private final FeedBook book = new FeedBook();
    private final ImagesUnderWay underWay = new ImagesUnderWay();
    private RecentEvents recent = recentEvents(getContext().getSystem(), 0);
    private MetadataImage image = MetadataImage.EMPTY;
    private long encodedSequenceNr = -1;
    private List<MetadataPart> encodedImage = List.of();

    private MetadataFeed(ActorContext<Command> context, long epoch, ClusterGate cluster) {
        super(context);
        this.cluster = cluster;
        this.epoch = epoch;
    }

    /** A feed of the controller with this epoch. */
    static Behavior<Command> create(long epoch, ClusterGate cluster) {
        return Behaviors.setup(context -> new MetadataFeed(context, epoch, cluster));
    }

    /** An empty store of what a feed keeps, beginning after this event. */
    static RecentEvents recentEvents(ActorSystem<?> system, long after) {
        return new RecentEvents(after, system.settings().config().getLong("ottla.controller.recent-changes"));
    }

    /** What it is told. */
    sealed interface Command {}

    /**
     * The writer has recovered.
     *
     * @param recent the last events that led to the image
     */
    record Recovered(MetadataImage image, RecentEvents recent) implements Command {}

    /** These events are committed and led to the image. */
    record Committed(List<MetadataEvent> events, MetadataImage image) implements Command {}

    /** A broker has the metadata up to an event. */
    record BrokerHas(int brokerId, UUID incarnation, long has) implements Command {}

    /** A broker was sent what it cannot use, because it lacks what comes before. */
    record BrokerMisses(int brokerId, UUID incarnation, long has) implements Command {}

    @Override
    public Receive<Command> createReceive() {
        return newReceiveBuilder()
                .onMessage(Recovered.class, this::onRecovered)
                .onMessage(Committed.class, this::onCommitted)
                .onMessage(BrokerHas.class, this::onBrokerHas)
                .onMessage(BrokerMisses.class, this::onBrokerMisses)
                .build();
    }

    private Behavior<Command> onRecovered(Recovered recovered) {
        image = recovered.image();
        recent = recovered.recent();
        return this;
    }

    private Behavior<Command> onCommitted(Committed committed) {
        long after = image.sequenceNr();
        image = committed.image();
        committed.events().forEach(recent::add);
        book.keep(image.nodes().keySet());
        underWay.keep(image.nodes().keySet());
        List<Integer> followers = book.follow(after, image.sequenceNr(), nowMs());
        if (!followers.isEmpty()) {
            List<MetadataPart> parts = events(after, committed.events());
            followers.forEach(broker -> send(broker, parts));
        }
        return this;
    }

    private Behavior<Command> onBrokerHas(BrokerHas broker) {
        if (isRegistered(broker.brokerId(), broker.incarnation())) {
            catchUp(
                    broker.brokerId(),
                    book.told(broker.brokerId(), broker.incarnation(), broker.has(), image.sequenceNr(), nowMs()));
        }
        return this;
    }

    private Behavior<Command> onBrokerMisses(BrokerMisses broker) {
        if (isRegistered(broker.brokerId(), broker.incarnation())) {
            catchUp(
                    broker.brokerId(),
                    book.missing(broker.brokerId(), broker.incarnation(), broker.has(), image.sequenceNr(), nowMs()));
        }
        return this;
    }

    private boolean isRegistered(int brokerId, UUID incarnation) {
        BrokerImage broker = image.node(brokerId).orElse(null);
        return broker != null && broker.incarnation().equals(incarnation);
    }

    private void catchUp(int broker, OptionalLong from) {
        if (from.isEmpty()) {
            return;
        }
        Optional<List<MetadataEvent>> lacking = recent.since(from.getAsLong());
        if (lacking.isPresent()) {
            send(broker, events(from.getAsLong(), lacking.get()));
        } else {
            sendImage(broker);
        }
    }

    private void sendImage(int broker) {
        BrokerImage to = image.node(broker).orElse(null);
        List<MetadataPart> whole = wholeImage();
        if (to != null && underWay.begin(broker, to.incarnation(), whole.size(), nowMs())) {
            send(broker, whole);
        }
    }

    private void send(int brokerId, List<MetadataPart> parts) {
        BrokerImage broker = image.node(brokerId).orElse(null);
        if (broker != null && !broker.control().equals(NodeAddress.UNKNOWN)) {
            ActorRef<MetadataPart> receiver =
                    NodeActors.at(getContext().getSystem(), broker.control(), BrokerLink.METADATA);
            parts.forEach(part -> receiver.tell(part.addressed(BrokerLink.addressee(cluster, broker))));
        }
    }

    private List<MetadataPart> events(long after, List<MetadataEvent> events) {
        return parts(Content.EVENTS, after, MetadataEventsCodec.encode(events));
    }

    /** Several brokers often ask for the same image: all of them, when a cluster starts. */
    private List<MetadataPart> wholeImage() {
        if (encodedSequenceNr != image.sequenceNr()) {
            encodedImage = parts(Content.IMAGE, image.sequenceNr(), MetadataImageCodec.encode(image));
            encodedSequenceNr = image.sequenceNr();
        }
        return encodedImage;
    }

    private List<MetadataPart> parts(Content content, long sequenceNr, byte[] bytes) {
        List<byte[]> pieces = Parts.of(bytes);
        List<MetadataPart> parts = new ArrayList<>(pieces.size());
        for (int number = 0; number < pieces.size(); number++) {
            parts.add(new MetadataPart(epoch, content, sequenceNr, number, pieces.size(), pieces.get(number)));
        }
        return parts;
    }

    /** A clock that never goes back: only differences count. */
    private static long nowMs() {
        return System.nanoTime() / 1_000_000;
    }
}
