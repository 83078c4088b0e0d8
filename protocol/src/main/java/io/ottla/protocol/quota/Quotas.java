package io.ottla.protocol.quota;

import io.ottla.actors.access.Authorizer;
import io.ottla.actors.access.Caller;
import io.ottla.actors.access.Operation;
import io.ottla.actors.access.Resource;
import io.ottla.actors.reply.Reply;
import io.ottla.actors.time.Uptime;
import io.ottla.limits.fairness.ByteMeters;
import io.ottla.protocol.Broker;
import io.ottla.protocol.api.ApiHandler;
import io.ottla.protocol.api.ApiVersionRange;
import io.ottla.protocol.api.ClientConnection;
import io.ottla.protocol.api.RequestContext;
import io.ottla.protocol.metrics.QuotaMetrics;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;

/**
 * Enforces client quotas around the API handlers. A client over its quota gets its response at once, with a throttle
 * time, and its connection is muted for that time (KIP-219). Without quotas, requests pass through unmeasured.
 */
public final class Quotas {
    private static final long MAX_HOLD_MS = 15_000;

    private final Supplier<QuotaLimits> limits;
    private final Authorizer authorizer;
    private final ClientUsage usage;
    private final QuotaMetrics metrics;

    private Quotas(Broker broker, QuotaMetrics metrics) {
        this.limits = new CurrentLimits(broker);
        this.authorizer = broker.authorizer();
        this.usage = new ClientUsage(broker.settings().get());
        this.metrics = metrics;
    }

    /** Enforces the quotas in a broker's metadata. */
    public static Quotas of(Broker broker, QuotaMetrics metrics) {
        return new Quotas(broker, metrics);
    }

    /** Returns handlers that charge each request and pass it on to the given ones. */
    public List<ApiHandler<?, ?>> enforcedOn(List<ApiHandler<?, ?>> handlers) {
        List<ApiHandler<?, ?>> enforced = new ArrayList<>();
        for (ApiHandler<?, ?> handler : handlers) {
            enforced.add(metered(handler));
        }
        return enforced;
    }

    /** Charges what a caller of the HTTP port reads or writes. See {@link ByteMeters#charge}. */
    public long charge(ByteMeters.Direction direction, String principal, String clientId, long bytes) {
        QuotaType type = direction == ByteMeters.Direction.READ ? QuotaType.FETCH : QuotaType.PRODUCE;
        Limit limit = limits.get()
                .find(type, principal.substring(principal.indexOf(':') + 1), clientId)
                .orElse(null);
        if (limit == null) {
            return 0;
        }
        long delayMs = Math.min(
                Integer.MAX_VALUE,
                usage.rate(limit, Uptime.ms()).charge((double) bytes, limit.perSecond(), Uptime.ms()));
        if (delayMs > 0) {
            metrics.throttled(limit.sharedBy(), delayMs);
        }
        return delayMs;
    }

    private <Q extends ApiMessage, S extends ApiMessage> ApiHandler<Q, S> metered(ApiHandler<Q, S> handler) {
        return new ApiHandler<Q, S>() {
            @Override
            public ApiVersionRange versions() {
                return handler.versions();
            }

            @Override
            public boolean hasSmallElements(Caller caller) {
                return handler.hasSmallElements(caller);
            }

            @Override
            public void handle(RequestContext context, Q request, Reply<S> reply) {
                QuotaLimits current = limits.get();
                if (!current.limitsClients() || isExempt(context.caller(), request)) {
                    handler.handle(context, request, reply);
                } else {
                    measure(handler, open(current, context, request), context, request, reply);
                }
            }
        };
    }

    private boolean isExempt(Caller caller, ApiMessage request) {
        return caller.node()
                || (ThrottledApis.isBetweenBrokers(request)
                        && authorizer.allows(caller, Operation.CLUSTER_ACTION, Resource.CLUSTER));
    }

    private RequestCharges open(QuotaLimits current, RequestContext context, ApiMessage request) {
        String user = context.caller().principal().getName();
        boolean exemptFromTime = request instanceof ProduceRequestData produce && produce.acks() == 0;
        return new RequestCharges(
                usage,
                type -> type == QuotaType.REQUEST && exemptFromTime
                        ? Optional.empty()
                        : current.find(type, user, context.clientId()),
                ThrottledApis.refusesMutations(ApiKeys.forId(request.apiKey()), context.version()),
                Uptime::ms,
                context.connection()::mute);
    }

    /** The handler's time ends when it replies or returns, whichever comes first. */
    private <Q extends ApiMessage, S extends ApiMessage> void measure(
            ApiHandler<Q, S> handler, RequestCharges charges, RequestContext context, Q request, Reply<S> reply) {
        long holdMs = holdMs(charges, context, request);
        if (request instanceof ProduceRequestData produce) {
            charges.chargeProduce(ThrottledApis.size(produce, context));
        }
        long startNanos = System.nanoTime();
        handler.handle(context.withQuota(charges), request, response -> {
            charges.chargeTime(System.nanoTime() - startNanos);
            int throttleMs = (int) (charges.finish(metrics) - holdMs);
            if (throttleMs > 0) {
                ThrottledApis.setThrottleTime(response, context.version(), throttleMs);
            }
            if (holdMs == 0) {
                reply.complete(response);
            } else {
                ClientConnection connection = context.connection();
                connection.eventLoop().execute(() -> connection.schedule(() -> reply.complete(response), holdMs));
            }
        });
        charges.chargeTime(System.nanoTime() - startNanos);
    }

    /**
     * Muting does not slow a client that connects anew for each request, so its acknowledgement waits for its debt. The wait ends well before
     * the client would send the records again.
     */
    private static long holdMs(RequestCharges charges, RequestContext context, ApiMessage request) {
        return request instanceof ProduceRequestData produce
                        && produce.acks() != 0
                        && !context.connection().wasMuted()
                ? Math.min(charges.produceDebtMs(), Math.max(0, Math.min(MAX_HOLD_MS, produce.timeoutMs() / 2)))
                : 0;
    }
}
