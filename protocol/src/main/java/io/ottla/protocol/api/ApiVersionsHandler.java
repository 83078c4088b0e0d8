package io.ottla.protocol.api;

import io.ottla.actors.metadata.Feature;
import io.ottla.actors.metadata.MetadataImage;
import io.ottla.actors.reply.Reply;
import io.ottla.actors.time.Uptime;
import io.ottla.limits.conventions.OwnField;
import io.ottla.limits.level.Release;
import io.ottla.protocol.Broker;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.message.ApiVersionsRequestData;
import org.apache.kafka.common.message.ApiVersionsResponseData;
import org.apache.kafka.common.message.ApiVersionsResponseData.ApiVersion;
import org.apache.kafka.common.message.ApiVersionsResponseData.FinalizedFeatureKey;
import org.apache.kafka.common.message.ApiVersionsResponseData.SupportedFeatureKey;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.ApiVersionsRequest;

/**
 * ApiVersions (KIP-35, KIP-584): advertises this node's APIs, versions and features. The list is computed from the
 * handlers, so it has only implemented APIs. Needs no authorization.
 */
final class ApiVersionsHandler implements ApiHandler<ApiVersionsRequestData, ApiVersionsResponseData> {
    private static final ApiVersionRange VERSIONS = ApiVersionRange.of(ApiKeys.API_VERSIONS, 0, 5);

    /** The first version in which a client says which node of which cluster it means to talk to (KIP-1242). */
    private static final short FIRST_WITH_DESTINATION = 5;

    /** Older clients (3.3 to 3.7) cannot read a feature whose lowest level is 0, and do not connect (KAFKA-17492). */
    private static final short FIRST_WITH_LEVEL_ZERO = 4;

    private final Broker broker;
    private final List<ApiVersionRange> served;
    private final Subscriptions subscriptions = new Subscriptions();
    private final RefusedClients refused = new RefusedClients();

    private ApiVersionsHandler(Broker broker, List<ApiVersionRange> served) {
        this.broker = broker;
        this.served = List.copyOf(served);
    }

    /** A handler that lists these APIs and itself. */
    static ApiVersionsHandler create(Broker broker, List<ApiVersionRange> others) {
        List<ApiVersionRange> served = new ArrayList<>(others);
        served.add(VERSIONS);
        return new ApiVersionsHandler(broker, served);
    }

    @Override
    public ApiVersionRange versions() {
        return VERSIONS;
    }

    @Override
    public void handle(RequestContext context, ApiVersionsRequestData request, Reply<ApiVersionsResponseData> reply) {
        reply.complete(answer(context, request));
    }

    private ApiVersionsResponseData answer(RequestContext context, ApiVersionsRequestData request) {
        short version = context.version();
        if (!new ApiVersionsRequest(request, version).isValid()) {
            return new ApiVersionsResponseData().setErrorCode(Errors.INVALID_REQUEST.code());
        }
        if (version >= FIRST_WITH_DESTINATION && isMisrouted(request)) {
            return new ApiVersionsResponseData()
                    .setErrorCode(misroutedError(context, request).code());
        }
        ApiVersionsResponseData response = new ApiVersionsResponseData();
        MetadataImage image = broker.metadata().image();
        context.connection().client().uses(request.clientSoftwareName(), request.clientSoftwareVersion());
        if (OwnField.of(request, 1).isPresent()) {
            OwnField.put(response, Release.VERSION.getBytes(StandardCharsets.UTF_8));
        }
        boolean hasSubscriptions = !subscriptions.in(image).isEmpty();
        for (ApiVersionRange range : served) {
            if (!hasSubscriptions && Subscriptions.APIS.contains(range.api())) {
                continue;
            }
            response.apiKeys()
                    .add(new ApiVersion()
                            .setApiKey(range.api().id)
                            .setMinVersion(range.min())
                            .setMaxVersion(range.max()));
        }
        addFeatures(image, version, response);
        return response;
    }

    private boolean isMisrouted(ApiVersionsRequestData request) {
        return request.clusterId() != null
                && (!request.clusterId().equals(broker.clusterId()) || request.nodeId() != broker.nodeId());
    }

    /**
     * On REBOOTSTRAP_REQUIRED, kafka-clients 4.4 closes all its connections in the middle of a poll. A response from another node in
     * that poll then throws, and the requests in flight never complete. Any other error closes only this connection and refreshes the
     * metadata, which is enough for a client that means another node of this cluster. One that keeps coming back reaches no node, so it
     * has nothing in flight and needs the rebootstrap.
     */
    private Errors misroutedError(RequestContext context, ApiVersionsRequestData request) {
        boolean losesRequests = request.clientSoftwareName().equals("apache-kafka-java")
                && request.clientSoftwareVersion().startsWith("4.4.");
        boolean meansKnownNode = broker.clusterId().equals(request.clusterId())
                && broker.metadata().image().brokers().containsKey(request.nodeId());
        return losesRequests
                        && meansKnownNode
                        && !refused.isLost(context.caller().address(), context.clientId(), Uptime.ms())
                ? Errors.BROKER_NOT_AVAILABLE
                : Errors.REBOOTSTRAP_REQUIRED;
    }

    private static void addFeatures(MetadataImage image, short version, ApiVersionsResponseData response) {
        for (Feature feature : Feature.values()) {
            if (feature.min() > 0 || version >= FIRST_WITH_LEVEL_ZERO) {
                response.supportedFeatures().add(supported(feature));
            }
            short level = (short) feature.level(image);
            if (level > 0) {
                response.finalizedFeatures().add(finalized(feature, level));
            }
        }
        response.setFinalizedFeaturesEpoch(image.sequenceNr());
    }

    private static SupportedFeatureKey supported(Feature feature) {
        return new SupportedFeatureKey()
                .setName(feature.key())
                .setMinVersion((short) feature.min())
                .setMaxVersion((short) feature.max());
    }

    /** A level above 0: no client reads a lower one, and a feature at level 0 is off. */
    private static FinalizedFeatureKey finalized(Feature feature, short level) {
        return new FinalizedFeatureKey()
                .setName(feature.key())
                .setMinVersionLevel(level)
                .setMaxVersionLevel(level);
    }
}
