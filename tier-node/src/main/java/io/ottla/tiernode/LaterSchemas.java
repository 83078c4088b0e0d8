package io.ottla.tiernode;

import io.ottla.registry.store.SchemaHistory;
import io.ottla.tier.saved.SavedStates;
import io.ottla.tier.saved.StateIndex;
import io.ottla.tier.saved.StatePart;
import java.io.IOException;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.KafkaException;

/** Brings back the schemas that this cluster has saved and its registry has forgotten, as after a backup (safety rule R12). Blocks. */
record LaterSchemas(SavedSchemas registry, SavedStates states, Job job) {
    /** Returns whether the registry lacked any. With {@code acceptsLoss}, the store gives up those that cannot come back. */
    boolean restore(String storeId, boolean acceptsLoss) throws IOException {
        Set<String> told = new HashSet<>();
        try {
            for (StateIndex state : states.keptAndNewest(storeId)) {
                SchemaHistory saved = SavedSchemas.history(states, state);
                List<SchemaHistory.Lack> lacks = registry.history().lacksOf(saved);
                if (job.executes
                        && lacks.stream().anyMatch(lack -> lack.obstacle().isEmpty())) {
                    lacks = write(state, saved);
                }
                lacks.stream().filter(lack -> told.add(lack.name())).forEach(lack -> tell(lack, acceptsLoss));
            }
        } catch (KafkaException failure) {
            job.fail("schemas", "", TierContext.reason(failure));
            return true;
        }
        if (job.executes && acceptsLoss) {
            states.release(storeId);
        }
        return !told.isEmpty();
    }

    /** Compares again once the other writers are fenced. */
    private List<SchemaHistory.Lack> write(StateIndex state, SchemaHistory saved) throws IOException {
        return registry.inTransaction(send -> {
            List<SchemaHistory.Lack> lacks = registry.history().lacksOf(saved);
            Set<String> keys = new HashSet<>();
            lacks.stream().filter(lack -> lack.obstacle().isEmpty()).forEach(lack -> keys.add(lack.key()));
            Map<String, StatePart.SchemaRecord> newest = new LinkedHashMap<>();
            states.visit(
                    state,
                    StateIndex.Kind.SCHEMAS,
                    part -> part.schemas().stream()
                            .filter(one -> keys.contains(one.key()))
                            .forEach(one -> newest.put(one.key(), one)));
            newest.values().forEach(send);
            return lacks;
        });
    }

    private void tell(SchemaHistory.Lack lack, boolean acceptsLoss) {
        if (lack.obstacle().isEmpty()) {
            job.changed("schema", "", lack.name());
        } else if (acceptsLoss) {
            job.note(
                    "schema",
                    "",
                    lack.name() + " is given up: " + lack.obstacle().get());
        } else {
            job.fail(
                    "schema",
                    "",
                    lack.name() + " cannot come back: " + lack.obstacle().get()
                            + ". The store keeps its text until you add --accept-loss");
        }
    }
}
