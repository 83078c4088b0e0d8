package io.ottla.protocol.api.records;

import io.ottla.actors.reply.Reply;
import io.ottla.actors.time.Uptime;
import io.ottla.protocol.Broker;
import io.ottla.protocol.api.ApiHandler;
import io.ottla.protocol.api.ApiVersionRange;
import io.ottla.protocol.api.RequestContext;
import io.ottla.protocol.fetch.Consumer;
import io.ottla.protocol.fetch.CopyFacts;
import io.ottla.protocol.fetch.FetchContext;
import io.ottla.protocol.fetch.FetchSessions;
import io.ottla.protocol.fetch.PartitionReader;
import io.ottla.protocol.metrics.TrafficMetrics;
import java.security.SecureRandom;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.requests.FetchRequest;

/** Handles Fetch. It responds when enough bytes are available or the request's maximum wait has elapsed. */
final class FetchHandler implements ApiHandler<FetchRequestData, FetchResponseData> {
    private static final ApiVersionRange VERSIONS = ApiVersionRange.of(ApiKeys.FETCH, 4, 18);

    /** Since this version consumers can be sent to followers (KIP-392). */
    private static final short FIRST_FROM_ANY_REPLICA = 11;

    private final Broker broker;
    private final TrafficMetrics traffic;
    private final FetchSessions sessions;
    private final PartitionReader reader;
    private final ReplicaFetches replicas;

    FetchHandler(Broker broker, TrafficMetrics traffic) {
        this.broker = broker;
        this.traffic = traffic;
        int slots = broker.settings().get().getInt("max.incremental.fetch.session.cache.slots");
        this.sessions = new FetchSessions(slots, new SecureRandom()::nextInt);
        this.replicas = new ReplicaFetches(broker, traffic);
        this.reader = new PartitionReader(broker, replicas.near());
    }

    @Override
    public ApiVersionRange versions() {
        return VERSIONS;
    }

    @Override
    public void handle(RequestContext context, FetchRequestData request, Reply<FetchResponseData> reply) {
        if (FetchRequest.isValidBrokerId(FetchRequest.replicaId(request))) {
            replicas.handle(context, request, reply);
            return;
        }
        FetchContext fetch = sessions.open(request, context.version(), false, Uptime.ms());
        Consumer consumer = new Consumer(
                fetch.access(access(broker, context)),
                request.isolationLevel() == IsolationLevel.READ_COMMITTED.id(),
                context.version() >= FIRST_FROM_ANY_REPLICA,
                request.rackId(),
                CopyFacts.areAskedFor(request));
        int maxBytes = broker.settings().get().getInt("fetch.max.bytes");
        FetchLimits limits =
                FetchLimits.of(request, Math.min(maxBytes, context.quota().maxFetchBytes()));
        new PendingFetch(broker, reader, traffic, context, fetch, consumer, limits, reply).start();
    }
}
