package io.ottla.tiernode.restore;

import io.ottla.actors.controller.TierChange;
import io.ottla.actors.metadata.TopicImage;
import io.ottla.registry.store.RegistrySettings;
import io.ottla.registry.store.SchemaHistory;
import io.ottla.tiernode.job.Action;
import io.ottla.tiernode.job.Job;
import io.ottla.tiernode.job.Plan;

/** Plans the return of schemas. Restored records may name ids that no saved state has, and a new schema with such an id would decode them wrongly. Pure. */
record SchemaPlan(Survey.Here here, Survey.Schemas found, Plan plan) {
    static final String OTHER_SCHEMAS = "this cluster's registry has other schemas. To replace them, delete the topic "
            + RegistrySettings.TOPIC + ", then run the command again";

    void skipIds() {
        if (here.image()
                .topics()
                .topic(RegistrySettings.TOPIC)
                .flatMap(TopicImage::writeRefusal)
                .isPresent()) {
            plan.skip("schema ids", "", "the registry is a mirror, and gives out none");
        } else {
            found.skipIds()
                    .ifPresent(skip -> plan.restore(
                            "schema ids",
                            "",
                            "new schemas get ids far above those that restored records may name",
                            skip));
        }
    }

    /** Only an empty registry takes a lost one's records, because its own ids would collide with theirs. */
    void restore() {
        if (found.records() == 0) {
            return;
        }
        switch (found.use()) {
            case EMPTY ->
                plan.restore(
                        "schemas",
                        "",
                        Job.count(found.records(), "record") + " of the registry, with their ids",
                        found.write());
            case SAME -> plan.skip("schemas", "", "they are restored already");
            case OTHER -> plan.fail("schemas", "", OTHER_SCHEMAS);
        }
    }

    /** Brings back what the registry has forgotten (safety rule R12), and skips the ids that the forgotten time may have used (D1). */
    void afterGoingBack(boolean adoptsRecords, boolean acceptsLoss) {
        if (acceptsLoss
                || found.forgotten().stream().anyMatch(lack -> lack.obstacle().isEmpty())) {
            plan.change("schema", "", "", found.write());
        }
        for (SchemaHistory.Lack lack : found.forgotten()) {
            if (lack.obstacle().isEmpty()) {
                plan.restore("schema", "", lack.name());
            } else if (acceptsLoss) {
                plan.note(
                        "schema",
                        "",
                        lack.name() + " is given up: " + lack.obstacle().get());
            } else {
                plan.fail(
                        "schema",
                        "",
                        lack.name() + " cannot come back: " + lack.obstacle().get()
                                + ". The store keeps its text until you add --accept-loss");
            }
        }
        if (adoptsRecords || !found.forgotten().isEmpty()) {
            plan.change("cluster", "", "", new Action.Ask(new TierChange.SkipAhead(here.nowMs())));
            skipIds();
        }
    }
}
