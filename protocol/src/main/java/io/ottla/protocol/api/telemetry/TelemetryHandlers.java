package io.ottla.protocol.api.telemetry;

import io.ottla.actors.reply.Reply;
import io.ottla.limits.clients.ClientKey;
import io.ottla.limits.clients.ClientPushes;
import io.ottla.protocol.Broker;
import io.ottla.protocol.api.ApiHandler;
import io.ottla.protocol.api.ApiVersionRange;
import io.ottla.protocol.api.ClientConnection;
import io.ottla.protocol.api.RequestContext;
import io.ottla.protocol.api.Subscriptions;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.GetTelemetrySubscriptionsRequestData;
import org.apache.kafka.common.message.GetTelemetrySubscriptionsResponseData;
import org.apache.kafka.common.message.PushTelemetryRequestData;
import org.apache.kafka.common.message.PushTelemetryResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;

/** GetTelemetrySubscriptions and PushTelemetry. They need no right. Any node takes a push, because a subscription's id follows from its content. */
public record TelemetryHandlers(Broker broker, ClientPushes pushed, Subscriptions subscriptions) {

    /** The two handlers. */
    public List<ApiHandler<?, ?>> all() {
        return List.of(
                handler(ApiKeys.GET_TELEMETRY_SUBSCRIPTIONS, this::subscribe),
                handler(ApiKeys.PUSH_TELEMETRY, this::push));
    }

    private static <Q extends ApiMessage, S extends ApiMessage> ApiHandler<Q, S> handler(
            ApiKeys api, BiFunction<RequestContext, Q, S> answer) {
        return new ApiHandler<>() {
            @Override
            public ApiVersionRange versions() {
                return ApiVersionRange.of(api, 0, 0);
            }

            @Override
            public void handle(RequestContext context, Q request, Reply<S> reply) {
                reply.complete(answer.apply(context, request));
            }
        };
    }

    /** It offers no compression, so the size of a push is known before it is read. */
    private GetTelemetrySubscriptionsResponseData subscribe(
            RequestContext context, GetTelemetrySubscriptionsRequestData request) {
        Uuid instance =
                request.clientInstanceId().equals(Uuid.ZERO_UUID) ? Uuid.randomUuid() : request.clientInstanceId();
        Subscription subscription = subscription(context, instance);
        return new GetTelemetrySubscriptionsResponseData()
                .setClientInstanceId(instance)
                .setSubscriptionId(subscription.id())
                .setPushIntervalMs(subscription.intervalMs())
                .setTelemetryMaxBytes(maxBytes())
                .setDeltaTemporality(false)
                .setRequestedMetrics(subscription.prefixes());
    }

    private PushTelemetryResponseData push(RequestContext context, PushTelemetryRequestData request) {
        return new PushTelemetryResponseData()
                .setErrorCode(take(context, request).code());
    }

    private Errors take(RequestContext context, PushTelemetryRequestData request) {
        Subscription subscription = subscription(context, request.clientInstanceId());
        ClientKey key =
                ClientKey.of(ClientKey.KAFKA, context.caller().principal().toString(), context.clientId());
        String instance = request.clientInstanceId().toString();
        if (request.terminating()
                || request.subscriptionId() != subscription.id()
                || subscription.prefixes().isEmpty()) {
            pushed.remove(key, instance);
            return request.subscriptionId() == subscription.id() ? Errors.NONE : Errors.UNKNOWN_SUBSCRIPTION_ID;
        } else if (request.compressionType() != 0) {
            return Errors.UNSUPPORTED_COMPRESSION_TYPE;
        } else if (request.metrics().remaining() > maxBytes()) {
            return Errors.TELEMETRY_TOO_LARGE;
        }
        try {
            PushedValues read = new PushedValues(request.metrics(), subscription);
            pushed.put(new ClientPushes.Push(key, instance, read.values()), subscription.intervalMs(), read.leftOut());
            return Errors.NONE;
        } catch (IOException malformed) {
            return Errors.INVALID_RECORD;
        }
    }

    private int maxBytes() {
        return broker.settings().get().getInt("telemetry.max.bytes");
    }

    private Subscription subscription(RequestContext context, Uuid instance) {
        ClientConnection connection = context.connection();
        return Subscription.of(
                subscriptions.in(broker.metadata().image()),
                Map.of(
                        "client_instance_id", instance.toString(),
                        "client_id", ClientKey.shown(context.clientId()),
                        "client_software_name", connection.client().softwareName(),
                        "client_software_version", connection.client().softwareVersion(),
                        "client_source_address", context.caller().address().getHostAddress(),
                        "client_source_port", String.valueOf(connection.clientPort())));
    }
}
