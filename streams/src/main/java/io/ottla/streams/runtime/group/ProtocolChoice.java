package io.ottla.streams.runtime.group;

import io.ottla.streams.runtime.Brokers;
import io.ottla.streams.topology.TopologyPlan;
import java.lang.reflect.Constructor;
import java.util.Optional;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.DescribeFeaturesOptions;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.streams.GroupProtocol;
import org.apache.kafka.streams.StreamsConfig;
import org.apache.kafka.streams.errors.StreamsException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Decides whether {@code group.protocol=streams} can be used, and warns with the reason if not. */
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
        if (GroupProtocol.of(config.getString(StreamsConfig.GROUP_PROTOCOL_CONFIG)) != GroupProtocol.STREAMS) {
            return false;
        }
        if (plan.subtopologies().stream()
                .anyMatch(part -> !part.sourcePatterns().isEmpty())) {
            return fallBack("streams groups do not support source patterns");
        }
        if (memberDataConstructor().isEmpty()) {
            return fallBack("streams groups need kafka-clients 4.3 or 4.4");
        }
        try {
            if (!offered(admin)) {
                return false;
            }
        } catch (KafkaException e) {
            // Falling back here could split the application between two protocols.
            LOG.warn(
                    "Cannot read the cluster's features, so each thread checks them before it joins: {}",
                    e.getMessage());
        }
        if (config.getInt(StreamsConfig.NUM_STANDBY_REPLICAS_CONFIG) > 0) {
            LOG.warn(
                    "num.standby.replicas has no effect in a streams group; set streams.num.standby.replicas on the group");
        }
        return true;
    }

    /** Whether the cluster has streams groups. Warns if not. */
    static boolean offered(Admin admin) {
        var feature = Brokers.await(admin.describeFeatures(new DescribeFeaturesOptions().timeoutMs(LOOKUP_TIMEOUT_MS))
                        .featureMetadata())
                .finalizedFeatures()
                .get("streams.version");
        return (feature != null && feature.maxVersionLevel() >= 1)
                || fallBack("the cluster does not have the feature streams.version");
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
