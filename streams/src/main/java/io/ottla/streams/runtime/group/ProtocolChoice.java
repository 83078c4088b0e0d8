package io.ottla.streams.runtime.group;

import io.ottla.streams.runtime.Brokers;
import io.ottla.streams.runtime.Instance;
import io.ottla.streams.topology.TopologyPlan;
import java.lang.reflect.Constructor;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.DescribeConsumerGroupsOptions;
import org.apache.kafka.clients.admin.DescribeFeaturesOptions;
import org.apache.kafka.clients.admin.DescribeStreamsGroupsOptions;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.errors.GroupIdNotFoundException;
import org.apache.kafka.common.errors.UnsupportedVersionException;
import org.apache.kafka.streams.GroupProtocol;
import org.apache.kafka.streams.StreamsConfig;
import org.apache.kafka.streams.errors.StreamsException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides whether {@code group.protocol=streams} can be used, and warns with the reason if not. An instance follows the members that its
 * group has, so an application that began in a classic group stays there until all its instances have stopped.
 */
public final class ProtocolChoice {
    private static final Logger LOG = LoggerFactory.getLogger(ProtocolChoice.class);
    private static final int LOOKUP_TIMEOUT_MS = 10_000;

    /** Tells a thread to give way to a new one, because its consumer was made for another protocol or topology. */
    public static final class Outdated extends StreamsException {
        Outdated() {
            super("The thread's consumer does not fit the cluster");
        }
    }

    private ProtocolChoice() {}

    /** Whether the threads begin with a streams group. Waits up to 10 s for the brokers. */
    public static boolean streamsGroup(StreamsConfig config, TopologyPlan plan, Admin admin) {
        if (!possible(config, plan)) {
            return false;
        }
        try {
            if (!offered(admin, config.getString(StreamsConfig.APPLICATION_ID_CONFIG))) {
                return false;
            }
        } catch (KafkaException e) {
            // Falling back here could split the application between two protocols.
            LOG.warn("Cannot ask the cluster about the group, so each thread asks before it joins: {}", e.getMessage());
        }
        if (config.getInt(StreamsConfig.NUM_STANDBY_REPLICAS_CONFIG) > 0) {
            LOG.warn(
                    "num.standby.replicas has no effect in a streams group; set streams.num.standby.replicas on the group");
        }
        return true;
    }

    private static boolean possible(StreamsConfig config, TopologyPlan plan) {
        if (GroupProtocol.of(config.getString(StreamsConfig.GROUP_PROTOCOL_CONFIG)) != GroupProtocol.STREAMS) {
            return false;
        }
        if (plan.subtopologies().stream()
                .anyMatch(part -> !part.sourcePatterns().isEmpty())) {
            return fallBack("streams groups do not support source patterns");
        }
        return memberDataConstructor().isPresent() || fallBack("streams groups need kafka-clients 4.3 or 4.4");
    }

    /** Whether the cluster has streams groups, and would make one of this group. Warns if not. */
    static boolean offered(Admin admin, String group) {
        var feature = Brokers.await(admin.describeFeatures(new DescribeFeaturesOptions().timeoutMs(LOOKUP_TIMEOUT_MS))
                        .featureMetadata())
                .finalizedFeatures()
                .get("streams.version");
        if (feature == null || feature.maxVersionLevel() < 1) {
            return fallBack("the cluster does not have the feature streams.version");
        }
        try {
            var options = new DescribeConsumerGroupsOptions().timeoutMs(LOOKUP_TIMEOUT_MS);
            return Brokers.await(admin.describeConsumerGroups(List.of(group), options)
                                    .all())
                            .values()
                            .stream()
                            .allMatch(found -> found.members().isEmpty())
                    || fallBack("the group has classic members; it changes when all instances have stopped");
        } catch (GroupIdNotFoundException newOrStreamsGroup) {
            return true;
        }
    }

    /** Whether an instance that fell back must leave the classic protocol, because others have made a streams group meanwhile. */
    static boolean mustFollow(Instance app) {
        if (!possible(app.config(), app.plan())) {
            return false;
        }
        try {
            var options = new DescribeStreamsGroupsOptions().timeoutMs(LOOKUP_TIMEOUT_MS);
            var group = List.of(app.settings().applicationId());
            return !Brokers.await(app.brokers()
                            .admin()
                            .describeStreamsGroups(group, options)
                            .all())
                    .isEmpty();
        } catch (GroupIdNotFoundException | UnsupportedVersionException noStreamsGroup) {
            return false;
        }
    }

    private static boolean fallBack(String reason) {
        LOG.warn("Using group.protocol=classic instead of streams, because {}", reason);
        return false;
    }

    /** The class is internal to kafka-clients. Its constructor has five parameters in 4.3, and two more in 4.4. */
    static Optional<Constructor<?>> memberDataConstructor() {
        try {
            for (Constructor<?> candidate : Class.forName(
                            "org.apache.kafka.clients.consumer.internals.StreamsRebalanceData")
                    .getConstructors()) {
                if (candidate.getParameterCount() == 5 || candidate.getParameterCount() == 7) {
                    return Optional.of(candidate);
                }
            }
            return Optional.empty();
        } catch (ClassNotFoundException e) {
            return Optional.empty();
        }
    }
}
