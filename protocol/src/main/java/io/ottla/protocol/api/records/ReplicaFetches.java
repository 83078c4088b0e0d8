package io.ottla.protocol.api.records;

import io.ottla.actors.access.Caller;
import io.ottla.actors.metadata.BrokerImage;
import io.ottla.actors.metadata.TopicsImage;
import io.ottla.actors.reply.Reply;
import io.ottla.protocol.Broker;
import io.ottla.protocol.api.ClientConnection;
import io.ottla.protocol.api.RequestContext;
import io.ottla.protocol.fetch.FetchKey;
import io.ottla.protocol.fetch.Follower;
import io.ottla.protocol.fetch.NearReplicas;
import io.ottla.protocol.fetch.ReplicaReader;
import io.ottla.protocol.fetch.ReplicaSession;
import io.ottla.protocol.fetch.StreamNames;
import io.ottla.protocol.metrics.TrafficMetrics;
import java.security.SecureRandom;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.FetchMetadata;
import org.apache.kafka.common.requests.FetchRequest;
import org.jspecify.annotations.Nullable;

/**
 * The fetches of followers on other nodes. Each stream of a node has one session, on the connection that it opened the session with; a new one takes
 * the place of the one before. Any thread.
 */
final class ReplicaFetches {
    private static final int NO_SESSION = FetchMetadata.INVALID_SESSION_ID;

    /** Of all sessions that this process opens, so that leaders know the later of two by its number whoever opened them. */
    private static final AtomicLong LAST_NUMBER = new AtomicLong();

    private final Broker broker;
    private final TrafficMetrics traffic;
    private final ReplicaReader reader;
    private final NearReplicas near;
    private final SecureRandom random = new SecureRandom();

    /** Bounded by the brokers that are registered, and the streams that each may have. */
    private final ConcurrentMap<Origin, Stream> streams = new ConcurrentHashMap<>();

    ReplicaFetches(Broker broker, TrafficMetrics traffic) {
        this.broker = broker;
        this.traffic = traffic;
        this.reader = new ReplicaReader(broker);
        this.near = new NearReplicas(broker);
    }

    /** A node, and the number of one of its streams. */
    private record Origin(int node, int stream) {

        Origin(Follower follower, RequestContext context) {
            this(follower.replica(), StreamNames.numberIn(context.clientId()));
        }
    }

    /** A session with its connection and its last fetch. Of the connection's event loop. */
    private static final class Stream {
        private final ReplicaSession session;
        private final ClientConnection connection;
        private @Nullable ReplicaFetch parked;

        Stream(ReplicaSession session, ClientConnection connection) {
            this.session = session;
            this.connection = connection;
        }

        void close() {
            connection.eventLoop().execute(session::close);
        }
    }

    /** Followers hear of a watermark at once while it sends consumers to them. */
    NearReplicas near() {
        return near;
    }

    /** Handles one fetch. */
    void handle(RequestContext context, FetchRequestData request, Reply<FetchResponseData> reply) {
        if (!FollowerAccess.allows(broker, context.caller(), FetchRequest.replicaId(request))) {
            reply.complete(FollowerAccess.denied(request));
            return;
        }
        Follower follower = new Follower(
                FetchRequest.replicaId(request), request.replicaState().replicaEpoch());
        if (isStale(follower, context.caller())) {
            refuse(Errors.STALE_BROKER_EPOCH, reply);
            return;
        }
        boolean opens = new FetchMetadata(request.sessionId(), request.sessionEpoch()).isFull();
        Optional<Stream> stream =
                opens ? Optional.of(open(context, request, follower)) : find(context, request, follower);
        if (stream.isEmpty()) {
            refuse(Errors.FETCH_SESSION_ID_NOT_FOUND, reply);
        } else {
            fetch(stream.get(), follower, context, request, reply);
        }
    }

    /**
     * Whether the follower's broker has registered again since. Such a fetch must neither acknowledge records nor replace the
     * current session. A higher epoch passes, because this node's metadata may lag. A node that has logged in
     * knows its epoch and must send it.
     */
    private boolean isStale(Follower follower, Caller caller) {
        BrokerImage registered = broker.metadata().image().brokers().get(follower.replica());
        return registered != null
                && (follower.brokerEpoch() >= 0 || caller.node())
                && follower.brokerEpoch() < registered.epoch();
    }

    private Stream open(RequestContext context, FetchRequestData request, Follower follower) {
        boolean lasts = request.sessionEpoch() != FetchMetadata.FINAL_EPOCH
                && broker.metadata().image().brokers().containsKey(follower.replica());
        int id = lasts ? 1 + random.nextInt(Integer.MAX_VALUE - 1) : NO_SESSION;
        ReplicaSession session =
                new ReplicaSession(id, request.sessionEpoch(), LAST_NUMBER.incrementAndGet(), follower, this::exists);
        Stream opened = new Stream(session, context.connection());
        if (lasts) {
            context.connection().servesCluster();
            Stream before = streams.put(new Origin(follower, context), opened);
            if (before != null) {
                before.close();
            }
            closeEarlierThan(follower);
        }
        return opened;
    }

    /** The node's last process may have had more streams than this one. */
    private void closeEarlierThan(Follower follower) {
        streams.forEach((origin, stream) -> {
            if (origin.node() == follower.replica()
                    && stream.session.follower().brokerEpoch() < follower.brokerEpoch()
                    && streams.remove(origin, stream)) {
                stream.close();
            }
        });
    }

    private boolean exists(FetchKey key) {
        TopicsImage topics = broker.metadata().image().topics();
        return (key.byId() ? topics.topic(key.topicId()) : topics.topic(key.topic()))
                .flatMap(topic -> topic.partition(key.partition()))
                .isPresent();
    }

    private Optional<Stream> find(RequestContext context, FetchRequestData request, Follower follower) {
        return Optional.ofNullable(streams.get(new Origin(follower, context)))
                .filter(stream -> stream.session.id() == request.sessionId())
                .filter(stream ->
                        stream.connection.id().equals(context.connection().id()));
    }

    private void fetch(
            Stream stream,
            Follower follower,
            RequestContext context,
            FetchRequestData request,
            Reply<FetchResponseData> reply) {
        if (stream.parked != null) {
            stream.parked.end();
        }
        Errors error = stream.session.advance(follower, request, context.version(), reader);
        if (error != Errors.NONE) {
            refuse(error, reply);
            return;
        }
        boolean once = stream.session.id() == NO_SESSION;
        Reply<FetchResponseData> answer = once
                ? response -> {
                    stream.session.close();
                    reply.complete(response);
                }
                : reply;
        ReplicaFetch fetch = new ReplicaFetch(
                broker,
                traffic,
                reader,
                context,
                stream.session,
                FetchLimits.of(request, request.maxBytes()),
                near.areUsed(),
                answer);
        stream.parked = fetch;
        fetch.start();
    }

    private static void refuse(Errors error, Reply<FetchResponseData> reply) {
        reply.complete(new FetchResponseData().setErrorCode(error.code()));
    }
}
