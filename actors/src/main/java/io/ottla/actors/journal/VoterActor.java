package io.ottla.actors.journal;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.PostStop;
import akka.actor.typed.javadsl.AbstractBehavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.Receive;
import io.ottla.actors.courier.Courier;
import io.ottla.actors.journal.state.ContradictedJournalException;
import io.ottla.actors.journal.state.DiskWrite;
import io.ottla.actors.journal.state.KnownVoters;
import io.ottla.actors.journal.state.VoterAt;
import io.ottla.actors.journal.state.VoterReply;
import io.ottla.actors.journal.state.VoterRequest;
import io.ottla.actors.journal.state.VoterState;
import io.ottla.actors.journal.state.VoterStep;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ThreadLocalRandom;
import org.jspecify.annotations.Nullable;

/**
 * The voter of this node: the one owner of its folder, on a thread of its own because it waits for the disk. Other nodes reach
 * it at {@code /system/ottla-voter}.
 *
 * <p>When the disk is full it begins anew from what is on it, at the earliest a second later; when forcing failed, only a new
 * process can tell what is on the disk.
 */
final class VoterActor extends AbstractBehavior<VoterActor.Command> {
    static final String NAME = "ottla-voter";
    private static final Duration OPEN_AGAIN_AFTER = Duration.ofSeconds(1);
    private static final Duration REMEMBER_AGAIN_AFTER = Duration.ofSeconds(5);
    private static final Duration CHECK_EVERY = Duration.ofMinutes(10);
    private static final UUID UNKNOWN_FOLDER = new UUID(0, 0);

    private final VoterFolder folder;
    private final long compactAfterBytes;
    private final VoterEvents events;
    private final Parcels<VoterRequest> parcels = new Parcels<>(VoterRequest.class);
    private int nodeId;
    private String cluster = Parcels.NO_CLUSTER;
    private @Nullable VoterStore store;
    private @Nullable VoterState voter;
    private KnownVoters known;

    /** Whether the newest voters are on disk, for a start at which this node is none of them. */
    private boolean remembered = true;

    private long rememberAtMs;

    private long checkAtMs = nextCheckMs();

    private String broken = "";
    private long brokenAtMs;
    private boolean restarts;
    private boolean meetsPeers;

    private VoterActor(ActorContext<Command> context, VoterFolder folder, long compactAfterBytes, VoterEvents events) {
        super(context);
        this.folder = folder;
        this.nodeId = folder.nodeId();
        this.compactAfterBytes = compactAfterBytes;
        this.events = events;
        this.known = new KnownVoters(0, 0, List.of());
        open();
    }

    /** The voter in this folder. */
    static Behavior<Command> create(VoterFolder folder, long compactAfterBytes, VoterEvents events) {
        return Behaviors.setup(context -> new VoterActor(context, folder, compactAfterBytes, events));
    }

    /** What it can be told; {@link Parcel}s come from other nodes. */
    sealed interface Command permits Ask, BelongTo, Hear, MeetsPeers, Parcel {}

    /** The node talks to others from now on. */
    enum MeetsPeers implements Command {
        INSTANCE
    }

    /** Another node knows of these voters. */
    record Hear(KnownVoters voters) implements Command {}

    /** This is the node's number, and its cluster. */
    record BelongTo(int nodeId, String clusterId) implements Command {}

    /** A request of this node's writer. */
    record Ask(VoterRequest request, ActorRef<WriterActor.Command> replyTo) implements Command {}

    /** What the rest of the node learns of it; called on its thread. */
    interface VoterEvents {
        /** The folder is open. */
        void opened();

        /** The folder cannot be opened. */
        void failed(Throwable cause);

        /** These are the newest voters it knows of. */
        void known(KnownVoters voters);

        /** It keeps its journal from a recovery, and votes no more. */
        void refused(String why);
    }

    @Override
    public Receive<Command> createReceive() {
        return newReceiveBuilder()
                .onMessage(Ask.class, this::onAsk)
                .onMessage(BelongTo.class, this::onBelongTo)
                .onMessage(Hear.class, hear -> {
                    answer(new VoterRequest.Describe(hear.voters()));
                    return this;
                })
                .onMessageEquals(MeetsPeers.INSTANCE, () -> {
                    meetsPeers = true;
                    return this;
                })
                .onMessage(Parcel.class, this::onParcel)
                .onSignal(PostStop.class, stopped -> {
                    checkFiles();
                    close();
                    return this;
                })
                .build();
    }

    private Behavior<Command> onBelongTo(BelongTo belongTo) {
        nodeId = belongTo.nodeId();
        cluster = belongTo.clusterId();
        Optional.ofNullable(voter).ifPresent(state -> state.belongsTo(nodeId));
        return this;
    }

    private Behavior<Command> onAsk(Ask ask) {
        ask.replyTo().tell(new WriterActor.Replied(answer(ask.request())));
        return this;
    }

    private Behavior<Command> onParcel(Parcel parcel) {
        if (!meetsPeers && known.recoveries() > 0 && known.voters().size() == 1) {
            // Its epoch would depose the controller of voters that still run. The membership checks for those first.
            return this;
        }
        parcels.unpack(cluster, parcel).ifPresent(request -> {
            VoterReply reply = answer(request);
            parcel.replyTo().ifPresent(asker -> reply(asker, reply, parcel.idle()));
        });
        return this;
    }

    /** A refusal never waits, because it ends the writer's session. */
    private void reply(ActorRef<Parcel> asker, VoterReply reply, boolean idle) {
        boolean mayWait = idle && reply instanceof VoterReply.Appended;
        for (Parcel piece : Parcels.pack(cluster, reply, Optional.empty())) {
            if (!(mayWait && Courier.get(getContext().getSystem()).hold(asker, piece))) {
                asker.tell(piece);
            }
        }
    }

    private VoterReply answer(VoterRequest request) {
        if (voter == null && mayOpenAgain()) {
            open();
        }
        if (nowMs() >= checkAtMs) {
            checkFiles();
        }
        if (voter == null || store == null) {
            return new VoterReply.Broken(UNKNOWN_FOLDER, broken);
        }
        long committed = voter.commitIndex();
        VoterStep step;
        try {
            step = voter.handle(request, nowMs());
        } catch (ContradictedJournalException contradicted) {
            return startOver(
                    known, "the other voters have an older history than this one: " + contradicted.getMessage());
        }
        KnownVoters newest = known.orNewer(voter.known());
        if (voter.isOutdatedBy(newest) && committed >= newest.index()) {
            return refuseRecovery(newest);
        }
        if (voter.isOutdatedBy(newest)) {
            return startOver(newest, "the metadata journal was recovered without this node");
        }
        try {
            for (DiskWrite write : step.writes()) {
                store.write(write);
            }
        } catch (IOException | UncheckedIOException e) {
            return broken(e);
        }
        learn(voter.known());
        return step.reply();
    }

    /** The recovery may be a rehearsal, or of an older copy. Its cluster would drop topics and records that this one has (safety rule D1). */
    private VoterReply refuseRecovery(KnownVoters others) {
        broken = "'ottla cluster recover' has taken the cluster back on the nodes "
                + others.voters().stream().map(VoterAt::nodeId).toList() + ", and this node has newer metadata."
                + " To keep that, stop those nodes, and start the former voters. To give it up, with the topics and records that came later, move "
                + folder.folder() + " away, and start with --join";
        getContext().getLog().error(broken);
        close();
        restarts = true;
        events.refused(broken);
        return new VoterReply.Broken(UNKNOWN_FOLDER, broken);
    }

    /** Others know a node by the id of its folder, so the node restarts with the new one. */
    private VoterReply startOver(KnownVoters others, String why) {
        getContext()
                .getLog()
                .warn(
                        "{}. This node keeps its journal in {}/{}*, and restarts to copy the cluster's",
                        why,
                        folder.folder(),
                        QuorumFolder.OUTDATED);
        close();
        folder.setAside(QuorumFolder.OUTDATED, others);
        broken = why;
        restarts = true;
        getContext().getSystem().terminate();
        return new VoterReply.Broken(UNKNOWN_FOLDER, why);
    }

    /** Only a start reads the files. Damage would stay unseen until then, and a restart of all nodes could meet it on a majority. */
    private void checkFiles() {
        checkAtMs = nextCheckMs();
        if (voter == null || store == null) {
            return;
        }
        try {
            List<String> damaged = store.repair(voter.stored());
            if (!damaged.isEmpty()) {
                getContext()
                        .getLog()
                        .error("{} in {} was damaged, and is written anew; check that disk", damaged, folder.folder());
            }
        } catch (IOException | UncheckedIOException e) {
            getContext().getLog().error("the journal in {} is damaged, and cannot be written anew", folder.folder(), e);
        }
    }

    /** The voters do not read their files at the same moment. */
    private static long nextCheckMs() {
        return nowMs() + ThreadLocalRandom.current().nextLong(CHECK_EVERY.toMillis() / 2, CHECK_EVERY.toMillis());
    }

    /** What is in memory is ahead of the disk now, so it is given up. */
    private VoterReply broken(Exception failure) {
        UUID directoryId = voter == null ? UNKNOWN_FOLDER : voter.directoryId();
        getContext().getLog().error("the journal in {} cannot be written", folder.folder(), failure);
        broken = "the journal in " + folder.folder() + " cannot be written: " + failure.getMessage();
        brokenAtMs = nowMs();
        voter = null;
        return new VoterReply.Broken(directoryId, broken);
    }

    private boolean mayOpenAgain() {
        boolean diskIsKnown = store == null || !store.isUnusable();
        return diskIsKnown && !restarts && nowMs() - brokenAtMs >= OPEN_AGAIN_AFTER.toMillis();
    }

    private void open() {
        try {
            close();
            VoterStore opened = folder.open();
            store = opened;
            voter = new VoterState(nodeId, folder.address(), opened.stored(), compactAfterBytes);
            learn(folder.known());
            learn(voter.known());
            events.opened();
        } catch (RuntimeException e) {
            getContext().getLog().error("the journal in {} cannot be opened", folder.folder(), e);
            broken = String.valueOf(e.getMessage());
            brokenAtMs = nowMs();
            events.failed(e);
        }
    }

    private void learn(KnownVoters more) {
        KnownVoters newer = known.orNewer(more);
        if (!newer.equals(known)) {
            known = newer;
            events.known(newer);
            remembered = false;
            rememberAtMs = nowMs();
        }
        if (!remembered && nowMs() >= rememberAtMs) {
            remember();
        }
    }

    /** Only a later start needs them, so a full disk ends nothing here: it is tried again with a request that comes later. */
    private void remember() {
        try {
            if (!known.equals(folder.known())) {
                folder.remember(known);
            }
            remembered = true;
        } catch (UncheckedIOException | JournalDamagedException e) {
            getContext().getLog().warn("cannot save the list of voters, retrying: {}", e.toString());
            rememberAtMs = nowMs() + REMEMBER_AGAIN_AFTER.toMillis();
        }
    }

    private void close() {
        VoterStore closing = store;
        store = null;
        voter = null;
        if (closing != null) {
            closing.close();
        }
    }

    /** Only differences of it count. */
    private static long nowMs() {
        return System.nanoTime() / 1_000_000;
    }
}
