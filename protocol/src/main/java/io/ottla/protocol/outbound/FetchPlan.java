package io.ottla.protocol.outbound;

import io.ottla.actors.partition.Partition;
import io.ottla.actors.partition.state.FetchFrom;
import io.ottla.actors.relay.Relay;
import io.ottla.actors.relay.state.Pointer;
import io.ottla.limits.retry.Backoff;
import io.ottla.protocol.fetch.CopyFacts;
import io.ottla.protocol.fetch.Follower;
import io.ottla.protocol.fetch.RelayFields;
import io.ottla.protocol.outbound.FollowedPartition.State;
import io.ottla.protocol.outbound.FollowedPartition.Wish;
import io.ottla.protocol.outbound.connection.Frame;
import io.ottla.storage.epoch.EpochEndOffset;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.IntUnaryOperator;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.BaseRecords;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.requests.FetchMetadata;
import org.jspecify.annotations.Nullable;

/**
 * Builds the fetches to one leader node and distributes the responses. It has no socket or clock, is confined to the
 * stream's thread and outlives connections.
 */
final class FetchPlan {
    /** The leader may be a moment behind the follower in hearing of its election. */
    private static final long FIRST_PAUSE_MS = 20;

    private final Map<Name, FollowedPartition> places = new HashMap<>();
    private final Map<Name, FollowedPartition> changed = new LinkedHashMap<>();
    private final Map<Name, FollowedPartition> paused = new LinkedHashMap<>();
    private final List<Name> forgotten = new ArrayList<>();
    /** Those whose last fetch the leader refused. */
    private final Set<FollowedPartition> refused = new HashSet<>();

    private String lastRefusal = "";
    private final Throttle throttle;
    private final StoreLoads loads;
    private int sessionId;
    private final IntUnaryOperator nextEpoch;
    private int sessionEpoch;
    private int appending;

    /** Requests are counted through all sessions: their own numbers begin anew, and turn. */
    private long requests;

    FetchPlan(Throttle throttle, StoreLoads loads) {
        this(throttle, loads, FetchMetadata::nextEpoch);
    }

    /** A plan whose sessions number their requests so. */
    FetchPlan(Throttle throttle, StoreLoads loads, IntUnaryOperator nextEpoch) {
        this.loads = loads;
        this.throttle = throttle;
        this.nextEpoch = nextEpoch;
    }

    /** A partition as requests name it. */
    private record Name(Uuid topicId, int partition) {
        static Name of(FollowedPartition place) {
            return new Name(place.id().topicId(), place.id().partition());
        }
    }

    /** A new connection: the leader knows nothing. */
    void startSession() {
        sessionId = FetchMetadata.INVALID_SESSION_ID;
        sessionEpoch = FetchMetadata.INITIAL_EPOCH;
        forgotten.clear();
        paused.clear();
        places.forEach((name, place) -> {
            place.askAgain();
            if (place.state() == State.CHANGED) {
                changed.put(name, place);
            }
        });
    }

    /** Whether the leader remembers what it was told on this connection. */
    boolean isInSession() {
        return sessionId != FetchMetadata.INVALID_SESSION_ID;
    }

    /** The number of the next request; no other has it. */
    long nextNumber() {
        return requests;
    }

    boolean isEmpty() {
        return places.isEmpty();
    }

    /** Whether the leader must hear of something. */
    boolean hasNews() {
        return !changed.isEmpty() || !forgotten.isEmpty();
    }

    /** The last error, if the leader's node has refused the last fetch of every partition. */
    Optional<String> refusalOfAll() {
        return !refused.isEmpty() && refused.size() == places.size() ? Optional.of(lastRefusal) : Optional.empty();
    }

    /** Whether followers are appending, and will say in a moment where to go on. */
    boolean isAppending() {
        return appending > 0;
    }

    /** Takes back the records that stalled followers have not got to. */
    void withdrawFromStalled() {
        if (isAppending()) {
            places.values().forEach(FollowedPartition::withdrawIfStalled);
        }
    }

    /** A follower wants something. */
    void take(FollowedPartition place, Wish wish, long nowMs, long longestPauseMs) {
        Name name = Name.of(place);
        if (wish.kind() == FollowedPartition.Kind.CLOSE) {
            doneAppending(place);
            place.closed();
            refused.remove(place);
            if (places.remove(name, place)) {
                changed.remove(name);
                paused.remove(name);
                forgotten.add(name);
            }
            return;
        }
        if (place.isStale(wish)) {
            return;
        }
        FollowedPartition before = places.put(name, place);
        if (before != null && before != place) {
            doneAppending(before);
            before.closed();
            refused.remove(before);
        }
        doneAppending(place);
        paused.remove(name);
        changed.remove(name);
        FetchFrom from = wish.from();
        if (from == null) {
            place.forcing();
            return;
        }
        place.changedTo(from);
        long waitMs = throttle.waitMs(place);
        if (wish.kind() == FollowedPartition.Kind.FETCH_LATER) {
            pause(name, place, nowMs, longestPauseMs);
            return;
        }
        place.progressed();
        if (waitMs > 0) {
            place.holdUntil(nowMs + waitMs);
            paused.put(name, place);
        } else {
            changed.put(name, place);
        }
    }

    private void doneAppending(FollowedPartition place) {
        if (place.state() == State.APPENDING) {
            appending--;
        }
    }

    private void pause(Name name, FollowedPartition place, long nowMs, long longestPauseMs) {
        place.pause(nowMs, new Backoff(FIRST_PAUSE_MS, longestPauseMs));
        paused.put(name, place);
    }

    /** When the first pause ends, if there is any. */
    OptionalLong nextRetryMs() {
        return paused.values().stream().mapToLong(FollowedPartition::retryAtMs).min();
    }

    /** Takes those up again whose pause is over, unless the throttle holds them back. */
    void retry(long nowMs) {
        paused.entrySet().removeIf(each -> {
            FollowedPartition place = each.getValue();
            if (place.retryAtMs() > nowMs) {
                return false;
            }
            long waitMs = throttle.waitMs(place);
            if (waitMs > 0) {
                place.holdUntil(nowMs + waitMs);
                return false;
            }
            place.changedTo(place.from());
            changed.put(each.getKey(), place);
            return true;
        });
    }

    /** The next request: what has changed since the one before. */
    FetchRequestData nextRequest(Follower self, FollowerLimits limits) {
        FetchRequestData request = new FetchRequestData()
                .setReplicaState(new FetchRequestData.ReplicaState()
                        .setReplicaId(self.replica())
                        .setReplicaEpoch(self.brokerEpoch()))
                .setMaxWaitMs(limits.maxWaitMs())
                .setMinBytes(limits.minBytes())
                .setMaxBytes(limits.maxBytes())
                .setSessionId(sessionId)
                .setSessionEpoch(sessionEpoch);
        if (loads.areDeclined()) {
            RelayFields.decline(request);
        }
        addForgotten(request);
        Map<Uuid, FetchRequestData.FetchTopic> topics = new HashMap<>();
        changed.forEach((name, place) -> {
            topics.computeIfAbsent(name.topicId(), id -> addTopic(request, id))
                    .partitions()
                    .add(named(place, limits));
            place.asked(requests);
        });
        changed.clear();
        sessionEpoch = nextEpoch.applyAsInt(sessionEpoch);
        requests++;
        return request;
    }

    private void addForgotten(FetchRequestData request) {
        for (Name name : forgotten) {
            if (!places.containsKey(name)) {
                request.forgottenTopicsData()
                        .add(new FetchRequestData.ForgottenTopic()
                                .setTopicId(name.topicId())
                                .setPartitions(List.of(name.partition())));
            }
        }
        forgotten.clear();
    }

    private static FetchRequestData.FetchTopic addTopic(FetchRequestData request, Uuid id) {
        FetchRequestData.FetchTopic topic = new FetchRequestData.FetchTopic().setTopicId(id);
        request.topics().add(topic);
        return topic;
    }

    private static FetchRequestData.FetchPartition named(FollowedPartition place, FollowerLimits limits) {
        FetchFrom from = place.from();
        return new FetchRequestData.FetchPartition()
                .setPartition(place.id().partition())
                .setCurrentLeaderEpoch(place.leaderEpoch())
                .setFetchOffset(from.offset())
                .setLastFetchedEpoch(from.lastEpoch())
                .setLogStartOffset(from.logStartOffset())
                .setPartitionMaxBytes(from.hasRoom() ? limits.partitionMaxBytes() : Follower.NO_ROOM);
    }

    /**
     * Hands an answer to the followers.
     *
     * @param request the number of the request that it answers
     * @param frame the memory of the answer
     */
    void answered(long request, FetchResponseData response, Frame frame, long nowMs, long longestPauseMs) {
        sessionId = response.sessionId();
        for (FetchResponseData.FetchableTopicResponse topic : response.responses()) {
            for (FetchResponseData.PartitionData data : topic.partitions()) {
                Name name = new Name(topic.topicId(), data.partitionIndex());
                FollowedPartition place = places.get(name);
                if (place != null && place.awaits(request)) {
                    answered(name, place, data, frame, nowMs, longestPauseMs);
                }
            }
        }
        loads.begin();
        if (!refused.isEmpty()) {
            // A leader with nothing new for a partition leaves it out of the response.
            refused.stream().filter(place -> place.awaits(request)).toList().forEach(this::served);
        }
        if (!isInSession()) {
            startSession();
        }
    }

    private void served(FollowedPartition place) {
        if (refused.remove(place)) {
            place.served();
        }
    }

    private void answered(
            Name name,
            FollowedPartition place,
            FetchResponseData.PartitionData data,
            Frame frame,
            long nowMs,
            long longestPauseMs) {
        Errors error = Errors.forCode(data.errorCode());
        if (error != Errors.NONE
                && error != Errors.OFFSET_OUT_OF_RANGE
                && error != Errors.OFFSET_MOVED_TO_TIERED_STORAGE) {
            lastRefusal = "the leader answers " + error;
            refused.add(place);
            place.refused(lastRefusal, nowMs);
            pause(name, place, nowMs, longestPauseMs);
            return;
        }
        served(place);
        MemoryRecords records = records(data.records());
        List<Pointer> pointers = records.sizeInBytes() == 0 ? RelayFields.pointers(data) : List.of();
        if (!pointers.isEmpty()) {
            loads.add(new StoreLoads.Wanted(place, place.loading(), data, pointers));
            return;
        }
        Partition.FromLeader answer = fromLeader(place, data, records);
        if (records.sizeInBytes() == 0 && error == Errors.NONE && answer.diverging() == null) {
            place.inform(answer);
        } else {
            frame.retain();
            handOver(place, answer, frame::release, nowMs);
        }
    }

    /** Hands the records that were loaded from the store to the followers. Where a load has failed, the leader is asked again. */
    void takeLoads(long nowMs) {
        loads.takeEnded(ended -> {
            FollowedPartition place = ended.wanted().place();
            if (!place.isLoading(ended.wanted().ticket())) {
                ended.loaded().ifPresent(unwanted -> unwanted.release().run());
            } else if (ended.loaded().isPresent()) {
                Relay.Loaded loaded = ended.loaded().get();
                MemoryRecords records = MemoryRecords.readableRecords(loaded.batches());
                handOver(place, fromLeader(place, ended.wanted().data(), records), loaded.release(), nowMs);
            } else {
                place.changedTo(place.from());
                changed.put(Name.of(place), place);
            }
        });
    }

    private void handOver(FollowedPartition place, Partition.FromLeader answer, Runnable release, long nowMs) {
        appending++;
        throttle.moved(place, answer.records().sizeInBytes());
        place.answer(answer, release, nowMs);
    }

    private static Partition.FromLeader fromLeader(
            FollowedPartition place, FetchResponseData.PartitionData data, MemoryRecords records) {
        EpochEndOffset diverging = data.divergingEpoch().epoch() < 0
                ? null
                : new EpochEndOffset(
                        data.divergingEpoch().epoch(), data.divergingEpoch().endOffset());
        CopyFacts facts = CopyFacts.of(data);
        return new Partition.FromLeader(
                place,
                Errors.forCode(data.errorCode()),
                diverging,
                records,
                data.highWatermark(),
                data.logStartOffset(),
                facts.replacedBelow(),
                facts.arrivals());
    }

    private static MemoryRecords records(@Nullable BaseRecords records) {
        return records instanceof MemoryRecords memory ? memory : MemoryRecords.EMPTY;
    }
}
