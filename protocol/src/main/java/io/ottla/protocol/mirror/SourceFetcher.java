package io.ottla.protocol.mirror;

import io.ottla.actors.metadata.MirroredPartition.Trouble;
import io.ottla.actors.partition.state.ByteRate;
import io.ottla.actors.partition.state.FetchFrom;
import io.ottla.actors.partition.state.mirror.SourceAnswer.Problem;
import io.ottla.limits.retry.Backoff;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/** Fetches one link's partitions on this node: it finds their leaders and assigns them to lanes. Single-threaded. */
final class SourceFetcher {
    /** Over a long distance, the source's send buffer limits each connection. So a broker gets several. */
    static final int LANES_PER_BROKER = 8;

    private static final long LOOKUP_PAUSE_MS = 200;
    private static final long LOOKUP_BROKER_MS = 10_000;
    private static final int ISOLATED_LANE = -1;
    private static final Backoff RECONNECT = new Backoff(LOOKUP_PAUSE_MS, 2_000);

    private final ByteRate rate = new ByteRate();
    private final Map<LaneKey, SourceLane> lanes = new LinkedHashMap<>();

    private final Set<SourcePartition> unrouted = new LinkedHashSet<>();
    private SourceContext context;
    private @Nullable SourceSession lookups;
    private List<InetSocketAddress> knownBrokers = List.of();
    private int attempts;
    private long pauseMs;
    private long nextLookupMs;
    private long lookupsSinceMs;
    private boolean leaderMissing;

    private record LaneKey(InetSocketAddress broker, int number) {}

    SourceFetcher(SourceContext context) {
        this.context = context;
        this.nextLookupMs = context.nowMs();
    }

    /** Reconnects with other settings. */
    void configure(SourceContext changed) {
        close();
        context = changed;
        knownBrokers = List.of();
        nextLookupMs = changed.nowMs();
    }

    void close() {
        lanes.values().forEach(lane -> lane.close(Problem.lost("The link reconnects with new settings.")));
        if (lookups != null) {
            lookups.close();
            lookups = null;
        }
        context.network().close();
    }

    void fetch(SourcePartition partition, FetchFrom from) {
        partition.position = from;
        if (partition.isolated && partition.wasAnswered()) {
            partition.isolated = false;
            remove(partition);
        }
        SourceLane lane = partition.lane;
        if (lane == null) {
            unrouted.add(partition);
        } else {
            lane.add(partition);
        }
    }

    void remove(SourcePartition partition) {
        partition.release();
        unrouted.remove(partition);
        SourceLane lane = partition.lane;
        if (lane != null) {
            lane.remove(partition);
        }
    }

    /** Sends the requests that are due. Returns the milliseconds after which to call again. */
    long advance() {
        lanes.values().removeIf(SourceLane::isClosed);
        long waitMs = Long.MAX_VALUE;
        int maxBytes = lanes.isEmpty() ? 0 : fetchBytes();
        for (SourceLane lane : lanes.values()) {
            waitMs = Math.min(waitMs, lane.advance(maxBytes));
        }
        return Math.min(waitMs, lookUpLeaders());
    }

    private int fetchBytes() {
        InetSocketAddress first = lanes.keySet().iterator().next().broker();
        boolean oneBroker = lanes.keySet().stream().allMatch(key -> key.broker().equals(first));
        return FetchSize.bytes(
                context.network().memoryBytes(), context.settings().bytesPerSecond(), lanes.size(), oneBroker);
    }

    private long lookUpLeaders() {
        if (unrouted.isEmpty() || context.settings().bootstrap().isEmpty()) {
            return Long.MAX_VALUE;
        }
        long waitMs = nextLookupMs - context.nowMs();
        if (waitMs > 0) {
            return waitMs;
        }
        SourceSession session = lookups == null ? nextSession() : lookups;
        lookups = session;
        if (session.prepare()) {
            List<SourcePartition> asked = List.copyOf(unrouted);
            session.send(
                    SourceRequests.metadata(asked), response -> route(asked, (MetadataResponseData) response.body()));
        }
        return Long.MAX_VALUE;
    }

    private SourceSession nextSession() {
        lookupsSinceMs = context.nowMs();
        leaderMissing = false;
        List<InetSocketAddress> candidates = new ArrayList<>(context.settings().bootstrap());
        candidates.addAll(knownBrokers);
        return new SourceSession(context, candidates.get(Math.floorMod(attempts++, candidates.size())), problem -> {
            lookups = null;
            pauseMs = RECONNECT.nextMs(pauseMs);
            nextLookupMs = context.nowMs() + pauseMs;
            List.copyOf(unrouted).forEach(partition -> reroute(partition, problem));
        });
    }

    private void route(List<SourcePartition> asked, MetadataResponseData metadata) {
        Map<Integer, InetSocketAddress> brokers = new HashMap<>();
        for (MetadataResponseData.MetadataResponseBroker broker : metadata.brokers()) {
            brokers.put(broker.nodeId(), InetSocketAddress.createUnresolved(broker.host(), broker.port()));
        }
        knownBrokers = List.copyOf(brokers.values());
        pauseMs = 0;
        nextLookupMs = context.nowMs() + LOOKUP_PAUSE_MS;
        var leaders = SourceResponses.leaders(metadata);
        for (SourcePartition partition : asked) {
            if (!unrouted.contains(partition)) {
                continue;
            }
            MetadataResponseData.MetadataResponsePartition found = leaders.get(partition.name);
            InetSocketAddress leader = found == null ? null : brokers.get(found.leaderId());
            Optional<Problem> problem =
                    topicProblem(partition, metadata.topics().find(partition.name.topic()));
            if (problem.isPresent()) {
                reroute(partition, problem.get());
            } else if (found == null || leader == null) {
                reroute(partition, Problem.lost("The partition has no leader at the source."));
            } else if (found.leaderEpoch() >= 0 && found.leaderEpoch() < partition.position.lastEpoch()) {
                reroute(
                        partition,
                        Problem.lost("The source's leader epoch is older than the copied records."
                                + " If its topic was recreated or restored, fail over or delete the mirror."));
            } else {
                partition.leaderEpoch = found.leaderEpoch();
                assign(partition, leader);
            }
        }
        replaceStaleLookups();
    }

    /** A broker that is cut off from its controller keeps answering with old leaders. */
    private void replaceStaleLookups() {
        if (leaderMissing && lookups != null && context.nowMs() - lookupsSinceMs >= LOOKUP_BROKER_MS) {
            lookups.close();
            lookups = null;
        }
    }

    private static Optional<Problem> topicProblem(
            SourcePartition partition, MetadataResponseData.@Nullable MetadataResponseTopic topic) {
        if (topic == null || topic.errorCode() != Errors.NONE.code()) {
            return Optional.of(topic == null ? SourceResponses.OMITTED : SourceResponses.problem(topic.errorCode()));
        }
        if (partition.sourceTopicId.equals(Uuid.ZERO_UUID) || partition.sourceTopicId.equals(topic.topicId())) {
            return Optional.empty();
        }
        return Optional.of(new Problem(
                Trouble.Kind.SOURCE_CHANGED,
                "The source topic was recreated: its id is " + topic.topicId() + ", not " + partition.sourceTopicId
                        + ". Fail over to keep the records, or delete the mirror."));
    }

    private void assign(SourcePartition partition, InetSocketAddress leader) {
        int number = Math.floorMod(partition.name.topic().hashCode() + partition.name.partition(), LANES_PER_BROKER);
        LaneKey key = new LaneKey(leader, partition.isolated ? ISOLATED_LANE : number);
        SourceLane lane = lanes.get(key);
        if (lane == null || lane.isClosed()) {
            lane = new SourceLane(context, leader, rate, this::reroute);
            lanes.put(key, lane);
        }
        unrouted.remove(partition);
        lane.add(partition);
    }

    private void reroute(SourcePartition partition, Problem problem) {
        if (partition.fail(problem, context.nowMs())) {
            leaderMissing |= problem.kind() == Trouble.Kind.SOURCE_LOST;
            unrouted.remove(partition);
        } else {
            unrouted.add(partition);
        }
    }
}
