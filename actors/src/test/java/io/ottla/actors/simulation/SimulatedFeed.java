package io.ottla.actors.simulation;

import io.ottla.actors.partition.LeaderFeed;
import io.ottla.actors.partition.Partition;
import io.ottla.actors.partition.PartitionHandle;
import io.ottla.actors.partition.PartitionView;
import io.ottla.actors.partition.readers.ViewListener;
import io.ottla.actors.partition.state.FetchFrom;
import io.ottla.actors.partition.state.FollowerFetch;
import io.ottla.actors.relay.Relay;
import io.ottla.actors.relay.state.Pointer;
import io.ottla.actors.relay.state.Route;
import io.ottla.storage.LogSlice;
import io.ottla.storage.LogView;
import io.ottla.storage.ReadResult;
import io.ottla.storage.epoch.EpochEndOffset;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.LongFunction;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.jspecify.annotations.Nullable;

/** A follower's fetch session with its leader. It stands in for the Kafka port at both ends, and answers as {@code ReplicaReader} does. */
public final class SimulatedFeed implements LeaderFeed {
    private static final ViewListener POLLS = () -> {};

    private final Link link;
    private final int leader;
    private final int leaderEpoch;
    private final PartitionHandle follower;
    private long session;

    /** Only the request of this number is answered. */
    private long request;

    /** The newest request that has told the leader of the follower. A connection delivers none of its requests after a later one. */
    private long heard;

    private long heardInSession;
    private int answersInMailbox;
    private boolean recordsInMailbox;
    private boolean closed;

    /** The follower's process, and its way to a leader. Both directions may delay, lose and double a message. */
    public interface Link {
        /** The follower's node. */
        int nodeId();

        /** The incarnation of the follower's broker. */
        long brokerEpoch();

        /** A number above those of all earlier sessions. */
        long nextSession();

        /** How long an idle session waits between two requests. It gives a request up after eight times that. */
        long pollMs();

        /** The limit of the next answer. */
        int maxBytes();

        /** Runs a step later, if the follower's process still lives then. */
        void after(long delayMs, Runnable step);

        /** Sends to the partition's replica on that node. */
        void toLeader(int leader, Consumer<PartitionHandle> arrival);

        /** Sends from that node to the follower. */
        void toFollower(int leader, Runnable arrival);

        /** The follower's own relay, if the cluster has a store. */
        default Optional<Relay> relay() {
            return Optional.empty();
        }

        /** The relay of that node, if it sends this follower's records through the store at present. */
        default Optional<Relay> relayOf(int leader) {
            return Optional.empty();
        }

        /** What the leader hears of a request, so that a rule can be broken. */
        default FetchFrom heard(FetchFrom sent) {
            return sent;
        }

        /** What the follower hears of the offset at which the logs part, so that a rule can be broken. */
        default EpochEndOffset heard(EpochEndOffset sent) {
            return sent;
        }
    }

    /** A feed that fetches once the follower has said from where. */
    public SimulatedFeed(Link link, int leader, int leaderEpoch, PartitionHandle follower) {
        this.link = link;
        this.leader = leader;
        this.leaderEpoch = leaderEpoch;
        this.follower = follower;
        this.session = link.nextSession();
    }

    /** Whether the follower has given this feed up. */
    public boolean isClosed() {
        return closed;
    }

    @Override
    public boolean answerReceived() {
        recordsInMailbox &= --answersInMailbox > 0;
        return true;
    }

    @Override
    public void fetch(FetchFrom from) {
        if (!recordsInMailbox) {
            send(from, true, ++request);
        }
    }

    @Override
    public void fetchLater(FetchFrom from) {
        if (!recordsInMailbox) {
            sendLater(from, true);
        }
    }

    @Override
    public void waitForDisk() {
        // No other partition shares the session.
    }

    @Override
    public void close() {
        closed = true;
        request++;
        Partition.FollowerLeft left = new Partition.FollowerLeft(link.nodeId(), session);
        link.toLeader(leader, replica -> replica.tell(left));
    }

    private void sendLater(FetchFrom from, boolean named) {
        long number = ++request;
        link.after(link.pollMs(), () -> {
            if (number == request) {
                send(from, named, number);
            }
        });
    }

    /** As in a real session, the leader hears of the follower only from a request that names the partition. */
    private void send(FetchFrom from, boolean named, long number) {
        long inSession = session;
        long brokerEpoch = link.brokerEpoch();
        boolean takesPointers = link.relay().filter(Relay::isUsable).isPresent();
        link.toLeader(leader, replica -> {
            PartitionView view = replica.view();
            if (view == null || !view.leads()) {
                return;
            }
            if (view.leaderEpoch() < leaderEpoch) {
                replica.tell(new Partition.StopLeading(leaderEpoch - 1));
            } else if (view.leaderEpoch() == leaderEpoch) {
                LogView log = view.log();
                Optional<Relay> relay = takesPointers ? link.relayOf(leader) : Optional.empty();
                long reachableEnd = relay.map(one -> one.reachableEnd(replica, leaderEpoch, log))
                        .orElse(log.logEndOffset());

                LongFunction<Route> routes =
                        offset -> relay.map(one -> one.route(replica, leaderEpoch, log, offset, link.maxBytes(), POLLS))
                                .orElse(new Route.Direct(log.logEndOffset()));
                List<Pointer> pointers = new ArrayList<>();
                Partition.FromLeader answer = read(log, link.heard(from), routes, pointers);
                boolean overtaken = number < heard && inSession == heardInSession;
                if (named && !overtaken && answer.error() == Errors.NONE && answer.diverging() == null) {
                    if (number > heard) {
                        heard = number;
                        heardInSession = inSession;
                    }
                    replica.tell(fetched(from, brokerEpoch, inSession, reachableEnd));
                }
                link.toFollower(leader, () -> take(answer, pointers, from, number));
            }
        });
        link.after(8 * link.pollMs(), () -> {
            if (number == request) {
                session = link.nextSession();
                send(from, true, ++request);
            }
        });
    }

    private Partition.FollowerFetched fetched(FetchFrom from, long brokerEpoch, long inSession, long leaderEnd) {
        return new Partition.FollowerFetched(
                leaderEpoch,
                new FollowerFetch(
                        link.nodeId(),
                        brokerEpoch,
                        inSession,
                        from.offset(),
                        from.logStartOffset(),
                        leaderEnd,
                        from.hasRoom()));
    }

    private Partition.FromLeader read(LogView log, FetchFrom from, LongFunction<Route> routes, List<Pointer> pointers) {
        long offset = from.offset();
        boolean compares = from.lastEpoch() >= 0;
        EpochEndOffset end = log.endOffsetForFollower(from.lastEpoch(), leaderEpoch);
        if (compares && end.epoch() >= 0 && (end.epoch() < from.lastEpoch() || end.endOffset() < offset)) {
            return answer(log, Errors.NONE, link.heard(end), MemoryRecords.EMPTY);
        } else if ((compares && end.epoch() < 0) || offset < log.logStartOffset() || offset > log.logEndOffset()) {
            return answer(log, Errors.OFFSET_OUT_OF_RANGE, null, MemoryRecords.EMPTY);
        } else if (offset < log.localStartOffset()) {
            return answer(log, Errors.OFFSET_MOVED_TO_TIERED_STORAGE, null, MemoryRecords.EMPTY);
        } else if (offset == log.logEndOffset() || !from.hasRoom()) {
            return answer(log, Errors.NONE, null, MemoryRecords.EMPTY);
        }
        Route route = routes.apply(offset);
        if (route instanceof Route.Load load) {
            pointers.addAll(load.pointers());
        }
        return answer(
                log,
                Errors.NONE,
                null,
                route instanceof Route.Direct(long below)
                        ? MemoryRecords.readableRecords(
                                bytes(log, offset, link.maxBytes(), Math.min(below, log.logEndOffset())))
                        : MemoryRecords.EMPTY);
    }

    /** A copy of the batches from this local offset on. The last one may be cut short. */
    public static ByteBuffer bytes(LogView log, long offset, int maxBytes) {
        return bytes(log, offset, maxBytes, log.logEndOffset());
    }

    private static ByteBuffer bytes(LogView log, long offset, int maxBytes, long below) {
        LogSlice slice = ((ReadResult.Read) log.read(offset, maxBytes, below, true)).slice();
        ByteBuffer bytes = ByteBuffer.allocate(slice.length());
        slice.copyTo(bytes);
        slice.release();
        return bytes.flip();
    }

    private Partition.FromLeader answer(
            LogView log, Errors error, @Nullable EpochEndOffset diverging, MemoryRecords records) {
        long start = error == Errors.OFFSET_MOVED_TO_TIERED_STORAGE ? log.localStartOffset() : log.logStartOffset();
        return new Partition.FromLeader(
                this,
                error,
                diverging,
                records,
                log.highWatermark(),
                start,
                Math.min(log.replacedBelow(), log.highWatermark()),
                log.arrivals());
    }

    private void load(Partition.FromLeader answer, List<Pointer> pointers, FetchFrom from, long number) {
        var _ = link.relay()
                .orElseThrow()
                .load(List.of(pointers))
                .whenComplete((loaded, failure) -> link.after(0, () -> {
                    if (failure == null) {
                        Partition.FromLeader whole = new Partition.FromLeader(
                                this,
                                answer.error(),
                                null,
                                MemoryRecords.readableRecords(loaded.getFirst().batches()),
                                answer.highWatermark(),
                                answer.logStartOffset(),
                                answer.replacedBelow(),
                                answer.arrivals());
                        take(whole, List.of(), from, number);
                        loaded.getFirst().release().run();
                    } else if (number == request) {
                        send(from, true, ++request);
                    }
                }));
    }

    private void take(Partition.FromLeader answer, List<Pointer> pointers, FetchFrom from, long number) {
        if (number != request) {
            return;
        }
        if (!pointers.isEmpty()) {
            load(answer, pointers, from, ++request);
            return;
        }
        if (answer.error() == Errors.NONE
                && answer.diverging() == null
                && answer.records().sizeInBytes() == 0) {
            sendLater(from, false);
        } else {
            request++;
            recordsInMailbox = true;
        }
        answersInMailbox++;
        follower.tell(answer);
    }
}
