package io.ottla.protocol.api;

import io.ottla.limits.logging.AuditLog.Change;
import org.apache.kafka.common.ElectionType;
import org.apache.kafka.common.message.ElectLeadersRequestData;
import org.apache.kafka.common.message.ElectLeadersResponseData;
import org.apache.kafka.common.message.UnregisterBrokerRequestData;
import org.apache.kafka.common.message.UnregisterBrokerResponseData;
import org.apache.kafka.common.message.UpdateFeaturesRequestData;
import org.apache.kafka.common.message.UpdateFeaturesResponseData;

/** Reads elections and the changes of nodes and levels for {@link Audited}. */
final class ClusterTrail {
    private ClusterTrail() {}

    static void elected(ElectLeadersRequestData request, ElectLeadersResponseData response, Audited.Trail trail) {
        String election = request.electionType() == ElectionType.PREFERRED.value ? "preferred" : "unclean";
        for (var topic : response.replicaElectionResults()) {
            TopicTrail.byOutcome(
                    trail,
                    topic.partitionResult(),
                    one -> one.errorCode(),
                    () -> new Change("ElectLeaders", topic.topic()),
                    (change, one) -> change.with("election." + one.partitionId(), election));
        }
    }

    static void levelsChanged(
            UpdateFeaturesRequestData request, UpdateFeaturesResponseData response, Audited.Trail trail) {
        if (!request.validateOnly()) {
            request.featureUpdates().forEach(update -> {
                var own = response.results().find(update.feature());
                trail.add(
                        own == null ? response.errorCode() : own.errorCode(),
                        () -> new Change("ChangeLevel", update.feature()).with("level", update.maxVersionLevel()));
            });
        }
    }

    static void unregistered(
            UnregisterBrokerRequestData request, UnregisterBrokerResponseData response, Audited.Trail trail) {
        trail.add(response.errorCode(), () -> new Change("UnregisterBroker", String.valueOf(request.brokerId())));
    }
}
