package io.ottla.actors.controller.singleton;

import akka.actor.typed.ActorRef;
import akka.actor.typed.DispatcherSelector;
import akka.actor.typed.javadsl.ActorContext;
import io.ottla.actors.controller.Controller;
import io.ottla.actors.controller.state.ControllerDecisions;
import io.ottla.actors.journal.JournalSession;
import io.ottla.actors.journal.QuorumJournal;
import java.util.List;

/**
 * The actors of one takeover: the writer, and what sends and watches in its epoch. They come and go together.
 *
 * @param epoch the epoch of the journal's session
 * @param writer decides and commits
 * @param feed sends the metadata to the brokers
 * @param watch watches the brokers
 * @param balancer plans the moves of replicas
 */
record ControllerSession(
        long epoch,
        ActorRef<MetadataWriter.Command> writer,
        ActorRef<MetadataFeed.Command> feed,
        ActorRef<BrokerWatch.Command> watch,
        ActorRef<BalanceKeeper.Command> balancer) {

    /** Starts them as children of the guardian, which watches each of them: without one the others are of no use. */
    static ControllerSession start(
            ActorContext<Controller.Command> guardian,
            ControllerHost host,
            JournalSession taken,
            ControllerDecisions decisions) {
        long epoch = taken.epoch();
        QuorumJournal journal = QuorumJournal.get(guardian.getSystem().classicSystem());
        ActorRef<MetadataFeed.Command> feed =
                guardian.spawn(MetadataFeed.create(epoch, host.cluster()), "feed-" + epoch);
        ActorRef<BalanceKeeper.Command> balancer = guardian.spawn(
                BalanceKeeper.create(host, epoch, guardian.getSelf()),
                "balancer-" + epoch,
                DispatcherSelector.blocking());
        ActorRef<BrokerWatch.Command> watch = guardian.spawn(
                BrokerWatch.create(host, epoch, guardian.getSelf(), feed, balancer, journal::candidates),
                "watch-" + epoch);
        int snapshotEvery = guardian.getSystem().settings().config().getInt("ottla.controller.snapshot-every-events");
        MetadataWriter.Term term = new MetadataWriter.Term(
                host.nodeId(), epoch, snapshotEvery, () -> journal.confirm(taken), guardian.getSelf(), feed, watch);
        ActorRef<MetadataWriter.Command> writer =
                guardian.spawn(MetadataWriter.create(term, decisions), "writer-" + epoch);
        ControllerSession session = new ControllerSession(epoch, writer, feed, watch, balancer);
        for (ActorRef<?> actor : session.actors()) {
            guardian.watch(actor);
        }
        return session;
    }

    /** Whether this is one of its actors. */
    boolean has(ActorRef<?> actor) {
        return actors().contains(actor);
    }

    /** Ends all that is left of it. */
    void end(ActorContext<Controller.Command> guardian) {
        for (ActorRef<?> actor : actors()) {
            guardian.stop(actor);
        }
    }

    private List<ActorRef<?>> actors() {
        return List.of(writer, feed, watch, balancer);
    }
}
