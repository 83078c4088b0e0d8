package io.ottla.protocol.fetch;

import io.ottla.actors.metadata.MetadataImage;
import io.ottla.actors.metadata.TopicImage;
import io.ottla.actors.partition.Partition;
import io.ottla.actors.partition.PartitionHandle;
import io.ottla.actors.partition.PartitionView;
import io.ottla.actors.partition.state.FollowerFetch;
import io.ottla.actors.relay.Relay;
import io.ottla.actors.relay.state.Pointer;
import io.ottla.actors.relay.state.Route;
import io.ottla.actors.time.Uptime;
import io.ottla.protocol.Broker;
import io.ottla.protocol.partition.Replicas;
import io.ottla.protocol.partition.ReplicationThrottle;
import io.ottla.storage.LogView;
import io.ottla.storage.config.LogConfig;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.common.protocol.Errors;

/**
 * Reads partitions for followers, up to the log end, and reports the followers' progress to the leaders. Thread-safe.
 */
public final class ReplicaReader {
    /** A segment can be deleted under a reader; a view read again after that shows a later log start. */
    private static final int ATTEMPTS = 3;

    private static final Route ALL_DIRECT = new Route.Direct(Long.MAX_VALUE);

    private final Broker broker;
    private final Replicas replicas;
    private final ReplicationThrottle throttle;
    private final LogReader logs;

    /** A reader of the partitions that this node leads. */
    public ReplicaReader(Broker broker) {
        this.broker = broker;
        this.replicas = new Replicas(broker.partitions());
        this.logs = new LogReader(broker.logDirs(), true);
        this.throttle = new ReplicationThrottle(
                ReplicationThrottle.Side.LEADER,
                broker.nodeId(),
                broker.metadata(),
                broker.settings(),
                broker.partitions().moveRates(),
                Uptime::ms);
    }

    /** A follower has named a partition: finds the replica here, and has it told of the follower's progress. */
    void moved(ReplicaPlace place, ReplicaSession session) {
        FetchKey key = place.position().key();
        MetadataImage image = broker.metadata().image();
        Optional<TopicImage> topic = key.byId()
                ? image.topics().topic(key.topicId())
                : image.topics().topic(key.topic());
        Optional<PartitionHandle> handle = topic.filter(known -> isAssigned(known, key.partition(), session.follower()))
                .flatMap(known -> replicas.find(known, key.partition()));
        place.listenTo(handle.orElse(null));
        if (place.refusesRecords()) {
            handle.ifPresent(leader -> leader.work().suspect(place.position().offset()));
        }
        PartitionView view = handle.map(PartitionHandle::view).orElse(null);
        if (view != null && Replicas.refusal(view, place.position().currentLeaderEpoch()) == Errors.NONE) {
            report(place, session, view);
        }
    }

    private void report(ReplicaPlace place, ReplicaSession session, PartitionView view) {
        FetchPosition position = place.position();
        LogView log = view.log();
        place.reported();
        if (LogReader.agrees(position, log)) {
            FollowerFetch fetch = new FollowerFetch(
                    session.follower().replica(),
                    session.follower().brokerEpoch(),
                    session.number(),
                    position.offset(),
                    place.logStartOffset(),
                    reachableEnd(place, session, view),
                    position.maxBytes() != Follower.NO_ROOM);
            place.handle().ifPresent(leader -> leader.tell(new Partition.FollowerFetched(view.leaderEpoch(), fetch)));
        }
    }

    /** The relay, if the follower gets this partition's records through the store. */
    private Optional<Relay> relayFor(ReplicaPlace place, ReplicaSession session) {
        return place.crossing(broker) == Crossing.STORE
                        && !session.declinesStore()
                        && place.position().key().byId()
                ? broker.partitions().relay()
                : Optional.empty();
    }

    /** A follower that has all which the store has, has caught up. */
    private long reachableEnd(ReplicaPlace place, ReplicaSession session, PartitionView view) {
        Optional<Relay> relay = relayFor(place, session);
        return relay.isPresent()
                ? relay.get().reachableEnd(place.handle().orElseThrow(), view.leaderEpoch(), view.log())
                : view.log().logEndOffset();
    }

    private static boolean isAssigned(TopicImage topic, int partition, Follower follower) {
        return topic.partition(partition)
                .filter(known -> known.replicas().contains(follower.replica()))
                .isPresent();
    }

    /**
     * Reads what there is now; what is wrong is told in the answer. Empty while the follower knows of a newer leader epoch than the replica
     * here: as soon as that hears of it too, it reports itself.
     */
    Optional<PartitionRead> read(ReplicaPlace place, ReplicaSession session, ReplicaAnswer answer) {
        FetchPosition position = place.position();
        PartitionHandle handle = place.handle().orElse(null);
        if (handle == null) {
            return Optional.of(LogReader.failed(position.key(), "", refusal(position.key())));
        }
        for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
            PartitionView view = handle.view();
            Errors refusal = view == null
                    ? Errors.NOT_LEADER_OR_FOLLOWER
                    : Replicas.refusal(view, position.currentLeaderEpoch());
            if (view != null && refusal == Errors.UNKNOWN_LEADER_EPOCH) {
                if (view.leads()) {
                    // The follower was told of a newer leader: whoever leads here must not go on (safety rule M7).
                    handle.tell(new Partition.StopLeading(position.currentLeaderEpoch() - 1));
                }
                return Optional.empty();
            }
            if (view == null || refusal != Errors.NONE) {
                return Optional.of(LogReader.failed(position.key(), handle.id().topic(), refusal));
            }
            if (place.isUnreported()) {
                report(place, session, view);
            }
            ReplicationThrottle.Limit limit = throttle.limitOf(
                    handle.id().topic(),
                    handle.id().partition(),
                    session.follower().replica());
            if (limit != null && limit.waitMs() > 0) {
                session.defer(place);
                return Optional.empty();
            }
            LogView log = view.log();
            Optional<Relay> relay = relayFor(place, session);
            Route route = ALL_DIRECT;
            if (relay.isPresent() && wantsRecords(position, log)) {
                long room = relay.get().windowBytes() - answer.storedBytes();
                if (room <= 0) {
                    session.passOver(place);
                    return Optional.empty();
                }
                route = relay.get().route(handle, view.leaderEpoch(), log, position.offset(), (int) room, place);
            }
            Optional<PartitionRead> read = read(handle, log, position, route, answer.budget());
            if (read.isPresent()) {
                return read;
            }
        }
        return Optional.of(LogReader.failed(position.key(), handle.id().topic(), Errors.NOT_LEADER_OR_FOLLOWER));
    }

    private static boolean wantsRecords(FetchPosition position, LogView log) {
        return position.maxBytes() != Follower.NO_ROOM
                && position.offset() < log.logEndOffset()
                && LogReader.agrees(position, log);
    }

    /** These are on their way to the follower. */
    public void sent(ReplicaSession session, List<PartitionRead> reads) {
        for (PartitionRead read : reads) {
            ReplicationThrottle.Limit limit = read.bytes() == 0
                    ? null
                    : throttle.limitOf(
                            read.topic(),
                            read.key().partition(),
                            session.follower().replica());
            if (limit != null) {
                limit.moved(read.bytes());
            }
        }
    }

    /** How long partitions wait that are held back, in milliseconds. */
    public long throttleMs() {
        return throttle.waitMs();
    }

    /** Empty when a segment went while it was read; the view that shows so is there already. */
    private Optional<PartitionRead> read(
            PartitionHandle handle, LogView log, FetchPosition position, Route route, ReadBudget budget) {
        boolean moved = position.offset() < log.localStartOffset();
        long limit = !moved && position.maxBytes() != Follower.NO_ROOM && route instanceof Route.Direct(long below)
                ? Math.min(below, log.logEndOffset())
                : position.offset();
        Optional<PartitionRead> read = logs.read(handle, log, position, limit, false, budget)
                .map(found -> route instanceof Route.Load(List<Pointer> pointers) && !found.isUrgent()
                        ? new PartitionRead(found.key(), found.topic(), found.data(), found.awaited(), pointers)
                        : found);
        read.filter(found -> moved && !found.isUrgent())
                .ifPresent(found -> found.data()
                        .setErrorCode(Errors.OFFSET_MOVED_TO_TIERED_STORAGE.code())
                        .setLogStartOffset(log.localStartOffset()));
        // A follower outside of the log has to know where it is.
        read.filter(found -> found.data().errorCode() == Errors.OFFSET_OUT_OF_RANGE.code())
                .ifPresent(found ->
                        found.data().setLogStartOffset(log.logStartOffset()).setHighWatermark(log.highWatermark()));
        // Versions with topic ids have tagged fields.
        if (position.key().byId()) {
            boolean isCompacted = position.offset() < log.replacedBelow()
                    && handle.logConfig().filter(LogConfig::isCompacted).isPresent();
            read.ifPresent(found -> CopyFacts.tell(found, log, position.offset(), isCompacted));
            read.filter(found -> !found.pointers().isEmpty())
                    .ifPresent(found -> RelayFields.point(found.data(), found.pointers()));
        }
        return read;
    }

    private Errors refusal(FetchKey key) {
        MetadataImage image = broker.metadata().image();
        if (key.byId() && image.topics().topic(key.topicId()).isEmpty()) {
            return Errors.UNKNOWN_TOPIC_ID;
        }
        return Errors.NOT_LEADER_OR_FOLLOWER;
    }
}
