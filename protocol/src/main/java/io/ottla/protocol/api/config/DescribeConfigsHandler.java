package io.ottla.protocol.api.config;

import io.ottla.actors.access.Operation;
import io.ottla.actors.config.describe.ConfigDescriber;
import io.ottla.actors.config.describe.DescribedConfig;
import io.ottla.actors.reply.Reply;
import io.ottla.protocol.Broker;
import io.ottla.protocol.api.ApiHandler;
import io.ottla.protocol.api.ApiVersionRange;
import io.ottla.protocol.api.ClusterView;
import io.ottla.protocol.api.RequestContext;
import io.ottla.protocol.api.Words;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.message.DescribeConfigsRequestData;
import org.apache.kafka.common.message.DescribeConfigsRequestData.DescribeConfigsResource;
import org.apache.kafka.common.message.DescribeConfigsResponseData;
import org.apache.kafka.common.message.DescribeConfigsResponseData.DescribeConfigsResourceResult;
import org.apache.kafka.common.message.DescribeConfigsResponseData.DescribeConfigsResult;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;

/** DescribeConfigs: settings with types, sources, and on request synonyms (KIP-226) and documentation (KIP-569). */
final class DescribeConfigsHandler implements ApiHandler<DescribeConfigsRequestData, DescribeConfigsResponseData> {
    private final Broker broker;
    private final LogLevels logLevels;

    DescribeConfigsHandler(Broker broker, LogLevels logLevels) {
        this.broker = broker;
        this.logLevels = logLevels;
    }

    @Override
    public ApiVersionRange versions() {
        return ApiVersionRange.of(ApiKeys.DESCRIBE_CONFIGS, 1, 4);
    }

    @Override
    public void handle(
            RequestContext context, DescribeConfigsRequestData request, Reply<DescribeConfigsResponseData> reply) {
        ClusterView cluster = ClusterView.now(broker, access(broker, context));
        List<DescribeConfigsResult> results = new ArrayList<>();
        // Each asks other nodes, so a request gets only one of each.
        CompletionStage<DescribeConfigsResult> balance = null;
        CompletionStage<DescribeConfigsResult> decommission = null;
        for (DescribeConfigsResource wanted : request.resources()) {
            ConfigResource resource =
                    new ConfigResource(ConfigResource.Type.forId(wanted.resourceType()), wanted.resourceName());
            DescribeConfigsResult result = new DescribeConfigsResult()
                    .setResourceType(wanted.resourceType())
                    .setResourceName(wanted.resourceName());
            if (DecommissionResource.concerns(resource) && decommission == null) {
                decommission = DecommissionResource.describe(broker, cluster, result);
                results.add(result);
            } else if (!BalanceResource.concerns(resource)) {
                results.add(filled(cluster, request, wanted, resource, result));
            } else if (balance == null) {
                balance = BalanceResource.describe(broker, cluster, result);
                results.add(result);
            }
        }
        DescribeConfigsResponseData response = new DescribeConfigsResponseData().setResults(results);
        var unused = CompletableFuture.allOf(Stream.of(balance, decommission)
                        .filter(Objects::nonNull)
                        .map(CompletionStage::toCompletableFuture)
                        .toArray(CompletableFuture[]::new))
                .thenRun(() -> reply.complete(response));
    }

    private DescribeConfigsResult filled(
            ClusterView cluster,
            DescribeConfigsRequestData request,
            DescribeConfigsResource wanted,
            ConfigResource resource,
            DescribeConfigsResult result) {
        if (LinkRequests.concerns(resource)) {
            return LinkRequests.describe(cluster, resource.name(), result);
        }
        if (BrokerlessResource.concerns(resource)) {
            return BrokerlessResource.describe(cluster, result);
        }
        if (ReplicasResource.concerns(resource)) {
            return ReplicasResource.describe(cluster, resource, result);
        }
        if (SecretRequests.concerns(resource)) {
            return SecretRequests.describe(cluster, result);
        }
        Optional<ConfigRefusal> fault = fault(cluster, resource);
        if (fault.isPresent()) {
            Errors error = fault.get().error();
            return result.setErrorCode(error.code())
                    .setErrorMessage(Words.of(error, fault.get().message()));
        }
        return result.setErrorCode(Errors.NONE.code())
                .setErrorMessage(null)
                .setConfigs(entries(cluster, request, wanted, resource));
    }

    private Optional<ConfigRefusal> fault(ClusterView cluster, ConfigResource resource) {
        return ConfigAccess.fault(cluster, Operation.DESCRIBE_CONFIGS, resource)
                .or(() -> ConfigNames.fault(broker.nodeId(), resource))
                .or(() -> absence(cluster, resource));
    }

    /** Topics must exist; groups and subscriptions have settings before anybody uses them. */
    private static Optional<ConfigRefusal> absence(ClusterView cluster, ConfigResource resource) {
        return resource.type() == ConfigResource.Type.TOPIC
                        && cluster.image().topics().topic(resource.name()).isEmpty()
                ? Optional.of(new ConfigRefusal(Errors.UNKNOWN_TOPIC_OR_PARTITION, ""))
                : Optional.empty();
    }

    private List<DescribeConfigsResourceResult> entries(
            ClusterView cluster,
            DescribeConfigsRequestData request,
            DescribeConfigsResource wanted,
            ConfigResource resource) {
        // Clients that want all settings send no list of names; some send an empty one.
        boolean all =
                wanted.configurationKeys() == null || wanted.configurationKeys().isEmpty();
        Set<String> names = all ? Set.of() : new HashSet<>(wanted.configurationKeys());
        return describe(cluster, resource).stream()
                .filter(config -> all || names.contains(config.name()))
                .map(config ->
                        ConfigEntries.described(config, request.includeSynonyms(), request.includeDocumentation()))
                .toList();
    }

    private List<DescribedConfig> describe(ClusterView cluster, ConfigResource resource) {
        if (resource.type() == ConfigResource.Type.BROKER_LOGGER) {
            return ConfigDescriber.loggers(logLevels);
        }
        io.ottla.actors.metadata.ConfigResource stored = ConfigNames.stored(resource);
        return ConfigDescriber.describe(
                stored, cluster.image().config(stored), broker.settings().get());
    }
}
