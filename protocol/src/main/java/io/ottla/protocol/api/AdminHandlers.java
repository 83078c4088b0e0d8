package io.ottla.protocol.api;

import io.ottla.protocol.Broker;
import io.ottla.protocol.listener.ListenerSecurity;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** The handlers of the APIs that describe and change the cluster: topics, brokers, settings, log directories. */
public final class AdminHandlers {
    private AdminHandlers() {}

    /** The handlers of a node whose log levels cannot be reached. */
    public static List<ApiHandler<?, ?>> create(Broker broker) {
        return create(broker, LogLevels.NONE, listener -> Optional.empty());
    }

    /** The handlers of a node with these log levels, and with this running security by listener name. */
    public static List<ApiHandler<?, ?>> create(
            Broker broker, LogLevels logLevels, Function<String, Optional<ListenerSecurity>> running) {
        ConfigChanges configChanges = new ConfigChanges(broker, logLevels, running);
        return List.of(
                new MetadataHandler(broker),
                new DescribeTopicPartitionsHandler(broker),
                new DescribeClusterHandler(broker),
                new CreateTopicsHandler(broker),
                new DeleteTopicsHandler(broker),
                new CreatePartitionsHandler(broker),
                new DescribeConfigsHandler(broker, logLevels),
                new AlterConfigsHandler(configChanges),
                new IncrementalAlterConfigsHandler(configChanges),
                new ListConfigResourcesHandler(broker),
                new DescribeLogDirsHandler(broker),
                new AlterReplicaLogDirsHandler(broker),
                new ElectLeadersHandler(broker),
                new AlterPartitionReassignmentsHandler(broker),
                new ListPartitionReassignmentsHandler(broker),
                new DescribeQuorumHandler(broker),
                new UnregisterBrokerHandler(broker),
                new UpdateFeaturesHandler(broker),
                new DescribeAclsHandler(broker),
                new CreateAclsHandler(broker),
                new DeleteAclsHandler(broker),
                new DescribeUserScramCredentialsHandler(broker),
                new AlterUserScramCredentialsHandler(broker),
                new DescribeClientQuotasHandler(broker),
                new AlterClientQuotasHandler(broker),
                new CreateDelegationTokenHandler(broker),
                new RenewDelegationTokenHandler(broker),
                new ExpireDelegationTokenHandler(broker),
                new DescribeDelegationTokenHandler(broker));
    }
}
