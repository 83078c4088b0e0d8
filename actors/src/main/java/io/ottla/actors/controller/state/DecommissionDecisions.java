package io.ottla.actors.controller.state;

import io.ottla.actors.controller.Controller.ConfigChange;
import io.ottla.actors.controller.Controller.ConfigResult;
import io.ottla.actors.controller.state.balance.DecommissionCheck;
import io.ottla.actors.controller.state.balance.KnownVotes;
import io.ottla.actors.metadata.DrainedBrokers;
import io.ottla.actors.metadata.MetadataImage;
import io.ottla.actors.metadata.MetadataReplay;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.apache.kafka.common.protocol.Errors;

/**
 * Refuses a decommission that would cost the journal's majority or a partition's last copy. It guards the setting itself, so the check
 * holds for every tool that changes it.
 */
final class DecommissionDecisions {
    private DecommissionDecisions() {}

    /** Returns {@code decision}, or a refusal if the change decommissions a broker that must stay. */
    static Decision<ConfigResult> guarded(
            MetadataImage image, KnownVotes votes, ConfigChange change, Decision<ConfigResult> decision) {
        if (!change.values().containsKey(DrainedBrokers.SETTING)) {
            return decision;
        }
        MetadataImage after = MetadataReplay.replay(image, decision.events());
        Set<Integer> added = new TreeSet<>(DrainedBrokers.of(after));
        added.removeAll(DrainedBrokers.of(image));
        for (int broker : added) {
            Optional<String> refusal = new DecommissionCheck(after, votes, broker).refusal(topic -> true);
            if (refusal.isPresent()) {
                String words = "Broker " + broker + " cannot be decommissioned now: " + refusal.get() + ".";
                return new Decision<>(List.of(), new ConfigResult(change.resource(), Errors.INVALID_REQUEST, words));
            }
        }
        return decision;
    }
}
