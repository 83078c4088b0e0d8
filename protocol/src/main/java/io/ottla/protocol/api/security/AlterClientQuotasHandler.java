package io.ottla.protocol.api.security;

import io.ottla.actors.access.Access;
import io.ottla.actors.access.Operation;
import io.ottla.actors.metadata.security.SecurityEvent;
import io.ottla.actors.reply.Reply;
import io.ottla.protocol.Broker;
import io.ottla.protocol.api.ApiHandler;
import io.ottla.protocol.api.ApiVersionRange;
import io.ottla.protocol.api.Repeated;
import io.ottla.protocol.api.RequestContext;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.apache.kafka.common.message.AlterClientQuotasRequestData;
import org.apache.kafka.common.message.AlterClientQuotasRequestData.EntityData;
import org.apache.kafka.common.message.AlterClientQuotasRequestData.EntryData;
import org.apache.kafka.common.message.AlterClientQuotasResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.requests.ApiError;

/** AlterClientQuotas (KIP-546): sets and removes quotas, with one result for each entity. */
final class AlterClientQuotasHandler
        implements ApiHandler<AlterClientQuotasRequestData, AlterClientQuotasResponseData> {
    private final Broker broker;

    AlterClientQuotasHandler(Broker broker) {
        this.broker = broker;
    }

    @Override
    public ApiVersionRange versions() {
        return ApiVersionRange.of(ApiKeys.ALTER_CLIENT_QUOTAS, 0, 1);
    }

    @Override
    public void handle(
            RequestContext context, AlterClientQuotasRequestData request, Reply<AlterClientQuotasResponseData> reply) {
        SecurityRequests.answer(
                ApiKeys.ALTER_CLIENT_QUOTAS,
                () -> alter(access(broker, context), request),
                error -> response(request, entry -> error),
                reply);
    }

    private CompletionStage<AlterClientQuotasResponseData> alter(Access access, AlterClientQuotasRequestData request) {
        SecurityRequests.requireOnCluster(access, Operation.ALTER_CONFIGS);
        Set<Set<EntityData>> repeated = Repeated.names(request.entries(), entry -> Set.copyOf(entry.entity()));
        Function<EntryData, List<SecurityEvent>> toEvents = entry -> {
            SecurityRequests.require(
                    !repeated.contains(Set.copyOf(entry.entity())), "The request names this entity twice.");
            return QuotaAlterations.events(entry);
        };
        return SecurityRequests.commitEach(broker, request.entries(), toEvents, request.validateOnly())
                .thenApply(results -> response(request, results));
    }

    private static AlterClientQuotasResponseData response(
            AlterClientQuotasRequestData request, Function<EntryData, ApiError> results) {
        AlterClientQuotasResponseData response = new AlterClientQuotasResponseData();
        for (EntryData entry : request.entries()) {
            ApiError error = results.apply(entry);
            response.entries()
                    .add(new AlterClientQuotasResponseData.EntryData()
                            .setErrorCode(error.error().code())
                            .setErrorMessage(error.message())
                            .setEntity(entry.entity().stream()
                                    .map(part -> new AlterClientQuotasResponseData.EntityData()
                                            .setEntityType(part.entityType())
                                            .setEntityName(part.entityName()))
                                    .toList()));
        }
        return response;
    }
}
