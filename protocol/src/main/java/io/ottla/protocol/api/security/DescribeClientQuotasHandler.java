package io.ottla.protocol.api.security;

import io.ottla.actors.access.Access;
import io.ottla.actors.access.Operation;
import io.ottla.actors.metadata.security.QuotaEntity;
import io.ottla.actors.reply.Reply;
import io.ottla.protocol.Broker;
import io.ottla.protocol.api.ApiHandler;
import io.ottla.protocol.api.ApiVersionRange;
import io.ottla.protocol.api.Repeated;
import io.ottla.protocol.api.RequestContext;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.errors.UnsupportedVersionException;
import org.apache.kafka.common.message.DescribeClientQuotasRequestData;
import org.apache.kafka.common.message.DescribeClientQuotasRequestData.ComponentData;
import org.apache.kafka.common.message.DescribeClientQuotasResponseData;
import org.apache.kafka.common.message.DescribeClientQuotasResponseData.EntityData;
import org.apache.kafka.common.message.DescribeClientQuotasResponseData.EntryData;
import org.apache.kafka.common.message.DescribeClientQuotasResponseData.ValueData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.apache.kafka.common.requests.DescribeClientQuotasRequest;

/** DescribeClientQuotas (KIP-546): the quotas of the entities that match a filter. */
final class DescribeClientQuotasHandler
        implements ApiHandler<DescribeClientQuotasRequestData, DescribeClientQuotasResponseData> {
    private final Broker broker;

    DescribeClientQuotasHandler(Broker broker) {
        this.broker = broker;
    }

    @Override
    public ApiVersionRange versions() {
        return ApiVersionRange.of(ApiKeys.DESCRIBE_CLIENT_QUOTAS, 0, 1);
    }

    @Override
    public void handle(
            RequestContext context,
            DescribeClientQuotasRequestData request,
            Reply<DescribeClientQuotasResponseData> reply) {
        SecurityRequests.answer(
                ApiKeys.DESCRIBE_CLIENT_QUOTAS,
                () -> CompletableFuture.completedFuture(describe(access(broker, context), request)),
                error -> new DescribeClientQuotasResponseData()
                        .setErrorCode(error.error().code())
                        .setErrorMessage(error.message())
                        .setEntries(null),
                reply);
    }

    private DescribeClientQuotasResponseData describe(Access access, DescribeClientQuotasRequestData request) {
        SecurityRequests.requireOnCluster(access, Operation.DESCRIBE_CONFIGS);
        List<ComponentData> filter = request.components();
        SecurityRequests.require(
                Repeated.names(filter, ComponentData::entityType).isEmpty(), "The filter names an entity type twice.");
        filter.forEach(component -> validate(component, filter.size()));
        return new DescribeClientQuotasResponseData()
                .setEntries(broker.metadata().image().security().quotas().entrySet().stream()
                        .filter(quota ->
                                !request.strict() || quota.getKey().names().size() == filter.size())
                        .filter(quota -> filter.stream().allMatch(component -> matches(component, quota.getKey())))
                        .map(quota -> entry(quota.getKey(), quota.getValue()))
                        .toList());
    }

    private static void validate(ComponentData component, int components) {
        String type = component.entityType();
        SecurityRequests.require(!type.isEmpty(), "Invalid empty entity type.");
        if (!ClientQuotaEntity.isValidEntityType(type)) {
            throw new UnsupportedVersionException("Unsupported entity type " + type);
        }
        SecurityRequests.require(
                components == 1 || !type.equals(ClientQuotaEntity.IP),
                "Invalid entity filter component combination: ip cannot be combined with user or client-id.");
        byte match = component.matchType();
        boolean exact = match == DescribeClientQuotasRequest.MATCH_TYPE_EXACT;
        SecurityRequests.require(
                exact
                        || match == DescribeClientQuotasRequest.MATCH_TYPE_DEFAULT
                        || match == DescribeClientQuotasRequest.MATCH_TYPE_SPECIFIED,
                "Unknown match type " + match);
        SecurityRequests.require(
                exact == (component.match() != null), "An exact match needs a name, and other matches take none.");
    }

    private static boolean matches(ComponentData component, QuotaEntity entity) {
        return component.matchType() == DescribeClientQuotasRequest.MATCH_TYPE_SPECIFIED
                ? entity.names().containsKey(component.entityType())
                : Optional.ofNullable(component.match()).equals(entity.names().get(component.entityType()));
    }

    private static EntryData entry(QuotaEntity entity, Map<String, Double> values) {
        EntryData entry = new EntryData();
        entity.names()
                .forEach((type, name) ->
                        entry.entity().add(new EntityData().setEntityType(type).setEntityName(name.orElse(null))));
        values.forEach(
                (key, value) -> entry.values().add(new ValueData().setKey(key).setValue(value)));
        return entry;
    }
}
