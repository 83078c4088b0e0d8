package io.ottla.actors.node;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.AbstractBehavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.Receive;
import io.ottla.actors.controller.BrokerLink.Content;
import io.ottla.actors.controller.BrokerLink.MetadataPart;
import io.ottla.actors.controller.Controller;
import io.ottla.actors.journal.NewerJournalException;
import io.ottla.actors.metadata.MetadataEvent;
import io.ottla.actors.metadata.MetadataEventsCodec;
import io.ottla.actors.metadata.MetadataImage;
import io.ottla.actors.metadata.MetadataImageCodec;
import io.ottla.actors.metadata.MetadataUpdate;
import io.ottla.actors.remote.Parts;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Reassembles the controller's metadata messages from their parts, and passes the updates on in order. An update is a newer image, or the
 * events that directly follow the last update. After a gap, it asks the controller for what is missing.
 */
final class MetadataReceiver extends AbstractBehavior<MetadataPart> {
    private final int nodeId;
    private final UUID incarnation;
    private final ControllerContact contact;
    private final ActorRef<Controller.Command> controller;
    private final Consumer<MetadataUpdate> updates;
    private final Consumer<NewerJournalException> endNode;
    private final List<byte[]> collected = new ArrayList<>();
    private @Nullable MetadataPart collecting;
    private long has;

    private MetadataReceiver(
            ActorContext<MetadataPart> context,
            NodeIdentity identity,
            ControllerContact contact,
            ActorRef<Controller.Command> controller,
            Consumer<MetadataUpdate> updates,
            Consumer<NewerJournalException> endNode) {
        super(context);
        this.endNode = endNode;
        this.nodeId = identity.nodeId();
        this.incarnation = identity.incarnation();
        this.contact = contact;
        this.controller = controller;
        this.updates = updates;
    }

    /** A receiver that passes on to {@code updates}, on its own thread. Metadata of a newer version goes to {@code endNode}. */
    static Behavior<MetadataPart> create(
            NodeIdentity identity,
            ControllerContact contact,
            ActorRef<Controller.Command> controller,
            Consumer<MetadataUpdate> updates,
            Consumer<NewerJournalException> endNode) {
        return Behaviors.setup(
                context -> new MetadataReceiver(context, identity, contact, controller, updates, endNode));
    }

    @Override
    public Receive<MetadataPart> createReceive() {
        return newReceiveBuilder().onMessage(MetadataPart.class, this::onPart).build();
    }

    private Behavior<MetadataPart> onPart(MetadataPart part) {
        if (contact.accepts(part) && isNext(part)) {
            collecting = part;
            collected.add(part.bytes());
            if (collected.size() == part.count()) {
                byte[] whole = Parts.join(collected);
                collected.clear();
                try {
                    onWhole(part, whole);
                } catch (NewerJournalException newer) {
                    endNode.accept(newer);
                    return Behaviors.ignore();
                }
            }
        }
        return this;
    }

    /** A first part discards what was collected. Any other part must continue the message that is being collected. */
    private boolean isNext(MetadataPart part) {
        if (part.number() == 0) {
            collected.clear();
            return true;
        }
        MetadataPart before = collecting;
        return before != null
                && part.number() == collected.size()
                && part.controllerEpoch() == before.controllerEpoch()
                && part.content() == before.content()
                && part.sequenceNr() == before.sequenceNr()
                && part.count() == before.count();
    }

    private void onWhole(MetadataPart part, byte[] whole) {
        if (part.content() == Content.IMAGE) {
            if (part.sequenceNr() > has) {
                MetadataImage image = MetadataImageCodec.decode(whole);
                has = image.sequenceNr();
                updates.accept(new MetadataUpdate.ImageLoaded(part.controllerEpoch(), image));
            }
        } else if (part.sequenceNr() > has) {
            controller.tell(new Controller.MetadataMissing(nodeId, incarnation, has));
        } else {
            onEvents(part, MetadataEventsCodec.decode(whole));
        }
    }

    /** Skips the events that were already passed on. The node only holds whole journal entries, so the rest starts at an entry boundary. */
    private void onEvents(MetadataPart part, List<MetadataEvent> events) {
        long known = has - part.sequenceNr();
        if (known < events.size()) {
            List<MetadataEvent> news = events.subList((int) known, events.size());
            updates.accept(new MetadataUpdate.EventsCommitted(part.controllerEpoch(), has, news));
            has += news.size();
        }
    }
}
