package io.ottla.protocol.api.share;

import io.ottla.actors.reply.Reply;
import io.ottla.coordinators.delivery.Delivered;
import io.ottla.coordinators.delivery.FetchBudget;
import io.ottla.coordinators.delivery.ShareFetch;
import io.ottla.coordinators.delivery.SharePartitionHandle;
import io.ottla.coordinators.delivery.ShareSession;
import io.ottla.coordinators.delivery.state.Demand;
import io.ottla.coordinators.delivery.state.Emptiness;
import io.ottla.coordinators.share.state.SharePartitionId;
import io.ottla.limits.conventions.OwnField;
import io.ottla.protocol.Broker;
import io.ottla.protocol.api.ClientConnection;
import io.ottla.protocol.api.ClusterView;
import io.ottla.protocol.api.Countdown;
import io.ottla.protocol.api.RequestContext;
import io.ottla.protocol.api.WrongLeader;
import io.ottla.protocol.fetch.SliceRecords;
import io.ottla.protocol.metrics.TrafficMetrics;
import io.ottla.protocol.partition.LeaderHints;
import io.ottla.storage.LogSlice;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.ShareFetchRequestData;
import org.apache.kafka.common.message.ShareFetchResponseData;
import org.apache.kafka.common.message.ShareFetchResponseData.PartitionData;
import org.apache.kafka.common.message.ShareFetchResponseData.ShareFetchableTopicResponse;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;

/** One ShareFetch in progress. It is answered when its acknowledgements are stored and its fetch has ended. */
final class ShareFetchExchange {
    /** The acquire mode in which MaxRecords is a limit (KIP-1206). */
    static final byte RECORD_LIMIT = 1;

    /** How long a fetch waits for share partitions that are new to its session, before it asks the others. */
    private static final long LOAD_TIMEOUT_MS = 1_000;

    /** A session may name topics that this node has not heard of yet, but not without bound. */
    private static final int MAX_UNKNOWN_PARTITIONS = 1_000;

    /** The bits with which the REST proxy asks for records without the rest of their batches, and says that it makes leases of them. */
    private static final int WANTS_CUT = 1;

    private static final int WANTS_LEASES = 2;

    /** All workers of the REST proxy's fetch hold records. */
    private static final int IS_BUSY = 4;

    /** The REST proxy runs only those records alone whose lease has expired before. */
    private static final int TRUSTS_RELEASES = 8;

    private final ClusterView cluster;
    private final Broker broker;
    private final TrafficMetrics traffic;
    private final RequestContext context;
    private final ShareSession session;
    private final ShareFetchRequestData request;
    private final Reply<ShareFetchResponseData> reply;
    private final Map<SharePartitionId, ShareAcknowledgements> named = new LinkedHashMap<>();
    private final Map<SharePartitionId, Part> parts = new LinkedHashMap<>();
    private final List<ClientConnection.Cancellable> timers = new ArrayList<>(2);
    private final Optional<Byte> wishes;
    private final boolean forLeases;
    private boolean throttled;
    private volatile boolean hasSuspects;

    private record Part(ShareTarget target, PartitionData answer) {}

    ShareFetchExchange(
            ClusterView cluster,
            TrafficMetrics traffic,
            RequestContext context,
            ShareSession session,
            ShareFetchRequestData request,
            Reply<ShareFetchResponseData> reply) {
        this.cluster = cluster;
        this.broker = cluster.broker();
        this.traffic = traffic;
        this.context = context;
        this.session = session;
        this.request = request;
        this.reply = reply;
        this.wishes = OwnField.of(request, 1).map(ByteBuffer::get);
        this.forLeases = wishes(WANTS_LEASES);
    }

    private boolean wishes(int bit) {
        return (wishes.orElse((byte) 0) & bit) != 0;
    }

    /** Runs on the event loop, as the session's request. */
    void start() {
        List<SharePartitionId> forgotten = new ArrayList<>();
        request.forgottenTopicsData()
                .forEach(topic -> topic.partitions().forEach(number -> forgotten.add(id(topic.topicId(), number))));
        request.topics()
                .forEach(topic -> topic.partitions().forEach(partition -> {
                    ShareAcknowledgements verdicts = named.computeIfAbsent(
                            id(topic.topicId(), partition.partitionIndex()),
                            _ -> new ShareAcknowledgements(request.isRenewAck()));
                    partition
                            .acknowledgementBatches()
                            .forEach(batch ->
                                    verdicts.add(batch.firstOffset(), batch.lastOffset(), batch.acknowledgeTypes()));
                }));
        if (request.shareSessionEpoch() != ShareSession.CLOSE && !session.hasRoomFor(named.keySet())) {
            end(Errors.SHARE_SESSION_LIMIT_REACHED, "share partitions fill their sixteenth of the node's heap");
            return;
        }
        List<SharePartitionId> inTurn = session.update(named.keySet(), forgotten);
        // A user in debt acquires nothing, because a new connection would not feel the delay.
        boolean fetches = !request.isRenewAck()
                && request.shareSessionEpoch() != ShareSession.CLOSE
                && context.quota().admitFetch(0);
        throttled = !fetches;
        List<Part> fetched = fetches ? inTurn.stream().map(this::part).toList() : List.of();
        if (inTurn.size() > MAX_UNKNOWN_PARTITIONS
                && inTurn.stream().filter(this::isUnknown).count() > MAX_UNKNOWN_PARTITIONS) {
            end(
                    Errors.SHARE_SESSION_NOT_FOUND,
                    "more than " + MAX_UNKNOWN_PARTITIONS + " of its partitions do not exist");
            return;
        }
        fetched.forEach(part -> part.answer().setErrorCode(part.target().error().code()));
        List<Part> acknowledged = named.entrySet().stream()
                .filter(entry -> !entry.getValue().isEmpty())
                .map(entry -> part(entry.getKey()))
                .toList();
        Countdown countdown = new Countdown(acknowledged.size() + 1, this::answer);
        acknowledged.forEach(part -> Objects.requireNonNull(
                        named.get(part.target().id()))
                .send(part.target(), request.memberId(), receipt -> {
                    part.answer()
                            .setAcknowledgeErrorCode(receipt.error().code())
                            .setAcknowledgeErrorMessage(receipt.message().isEmpty() ? null : receipt.message());
                    countdown.came();
                }));
        fetch(fetched.stream().map(Part::target).toList(), countdown);
    }

    private void end(Errors error, String why) {
        session.close();
        reply.complete(new ShareFetchResponseData()
                .setErrorCode(error.code())
                .setErrorMessage("The session is closed, because " + why + "."));
    }

    private SharePartitionId id(Uuid topic, int partition) {
        return new SharePartitionId(request.groupId(), topic, partition);
    }

    private boolean isUnknown(SharePartitionId id) {
        return cluster.image()
                .topics()
                .topic(id.topicId())
                .flatMap(topic -> topic.partition(id.partition()))
                .isEmpty();
    }

    private Part part(SharePartitionId id) {
        return parts.computeIfAbsent(
                id,
                _ -> new Part(
                        ShareTarget.find(cluster, session, id),
                        new PartitionData().setPartitionIndex(id.partition()).setRecords(MemoryRecords.EMPTY)));
    }

    private void fetch(List<ShareTarget> targets, Countdown countdown) {
        int maxBytes = Math.min(
                request.maxBytes(),
                Math.min(
                        broker.settings().get().getInt("fetch.max.bytes"),
                        context.quota().maxFetchBytes()));
        Demand demand = new Demand(
                request.memberId(),
                request.maxRecords(),
                request.shareAcquireMode() == RECORD_LIMIT,
                forLeases,
                wishes(IS_BUSY),
                wishes(TRUSTS_RELEASES));
        boolean cut = wishes(WANTS_CUT);
        ShareFetch fetch = new ShareFetch(
                handles(targets.stream()),
                new FetchBudget(demand, request.minBytes(), maxBytes, true, cut),
                results -> {
                    results.forEach(this::note);
                    if (results.isEmpty()) {
                        targets.forEach(this::noteBlockage);
                    }
                    countdown.came();
                });
        boolean resumes = !targets.isEmpty() && session.resumes();
        List<SharePartitionHandle> unconfirmed = handles(targets.stream().filter(target -> resumes || target.isNew()));
        if (request.maxWaitMs() <= 0) {
            fetch.expire();
        } else {
            timers.add(context.connection().schedule(fetch::expire, request.maxWaitMs()));
        }
        if (!unconfirmed.isEmpty()) {
            timers.add(context.connection().schedule(fetch::start, LOAD_TIMEOUT_MS));
        }
        session.await(fetch, !targets.isEmpty());
        Countdown confirmed = new Countdown(unconfirmed.size(), fetch::start);
        unconfirmed.forEach(handle -> handle.confirm(receipt -> confirmed.came()));
    }

    private static List<SharePartitionHandle> handles(Stream<ShareTarget> targets) {
        return targets.flatMap(target -> Stream.ofNullable(target.handle())).toList();
    }

    private void note(Delivered delivered) {
        PartitionData answer = Objects.requireNonNull(parts.get(delivered.id()))
                .answer()
                .setErrorCode(delivered.error().code());
        if (delivered.suspect()) {
            hasSuspects = true;
        }
        LogSlice records = delivered.records();
        if (records != null) {
            answer.setRecords(new SliceRecords(records));
        } else if (delivered.cut() != null) {
            answer.setRecords(delivered.cut());
        }
        delivered
                .acquired()
                .forEach(range -> answer.acquiredRecords()
                        .add(new ShareFetchResponseData.AcquiredRecords()
                                .setFirstOffset(range.first())
                                .setLastOffset(range.last())
                                .setDeliveryCount((short) range.deliveryCount())));
    }

    /** An empty answer would say that the queue is empty. Clients try again after this error. */
    private void noteBlockage(ShareTarget target) {
        Optional.ofNullable(target.handle())
                .flatMap(SharePartitionHandle::blockage)
                .ifPresent(reason -> Objects.requireNonNull(parts.get(target.id()))
                        .answer()
                        .setErrorCode(Errors.OFFSET_NOT_AVAILABLE.code())
                        .setErrorMessage(reason));
    }

    private void answer() {
        ClusterView now = new ClusterView(broker, broker.metadata().image(), cluster.access());
        LeaderHints hints = new LeaderHints(now.image(), true);
        Map<Uuid, ShareFetchableTopicResponse> topics = new LinkedHashMap<>();
        long bytes = 0;
        ShareTopicCount fetched = new ShareTopicCount();
        ShareTopicCount acknowledged = new ShareTopicCount();
        for (Part part : parts.values()) {
            PartitionData answer = part.answer();
            bytes += answer.records().sizeInBytes();
            fetched.note(part.target(), answer.errorCode());
            ShareAcknowledgements verdicts = named.get(part.target().id());
            if (verdicts != null && !verdicts.isEmpty()) {
                acknowledged.note(part.target(), answer.acknowledgeErrorCode());
            }
            if (verdicts != null
                    || answer.errorCode() != Errors.NONE.code()
                    || !answer.acquiredRecords().isEmpty()) {
                finish(part, hints);
                topics.computeIfAbsent(
                                part.target().id().topicId(), id -> new ShareFetchableTopicResponse().setTopicId(id))
                        .partitions()
                        .add(answer);
            }
        }
        fetched.countFetch(broker.shares());
        acknowledged.countCarriedAcknowledgement(broker.shares());
        context.quota().chargeFetch(bytes);
        ShareFetchResponseData response = new ShareFetchResponseData().setAcquisitionLockTimeoutMs(session.lockMs());
        response.responses().addAll(topics.values());
        wishes.ifPresent(any -> OwnField.put(response, terms()));
        hints.forEachBroker(
                context.caller(),
                hinted -> response.nodeEndpoints()
                        .add(new ShareFetchResponseData.NodeEndpoint()
                                .setNodeId(hinted.id())
                                .setHost(now.address(hinted).host())
                                .setPort(now.address(hinted).port())
                                .setRack(hinted.rack().orElse(null))));
        reply.complete(response);
        context.connection().eventLoop().execute(() -> timers.forEach(ClientConnection.Cancellable::cancel));
    }

    /** Tells the REST proxy whether the records are to become leases, from which delivery on they must run alone, and why there may be none. */
    private byte[] terms() {
        Emptiness emptiness = handles(parts.values().stream().map(Part::target)).stream()
                .map(SharePartitionHandle::emptiness)
                .max(Comparator.naturalOrder())
                .orElse(Emptiness.NO_RECORDS);
        return ByteBuffer.allocate(2 + Integer.BYTES)
                .put((byte) (forLeases ? 1 : 0))
                .putInt(
                        hasSuspects || !wishes(TRUSTS_RELEASES)
                                ? session.rules().deliveryLimit()
                                : Integer.MAX_VALUE)
                .put((throttled ? Emptiness.THROTTLED : emptiness).code())
                .array();
    }

    private void finish(Part part, LeaderHints hints) {
        PartitionData answer = part.answer();
        Errors error = Errors.forCode(answer.errorCode());
        answer.currentLeader().setLeaderId(-1).setLeaderEpoch(-1);
        hints.hint(error, part.target().topic(), answer.partitionIndex())
                .ifPresent(leader ->
                        answer.currentLeader().setLeaderId(leader.leader()).setLeaderEpoch(leader.leaderEpoch()));
        WrongLeader.report(broker, context, answer.errorCode(), part.target().topic(), answer.partitionIndex());
        if (error == Errors.NONE && part.target().handle() != null) {
            traffic.fetched(part.target().topic(), answer.records().sizeInBytes());
        }
    }
}
