package io.ottla.tiernode.restore;

import io.ottla.tier.format.Keys;
import io.ottla.tier.restore.Restorer;
import io.ottla.tier.saved.SavedStates;
import io.ottla.tier.store.SideBySide;
import io.ottla.tiernode.job.Execution;
import io.ottla.tiernode.job.Job;
import io.ottla.tiernode.job.UnfinishedRestores;
import io.ottla.tiernode.status.StatusCollector;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** A restore of any kind: it surveys, plans, and runs the plan. A second run does what the first has left undone. */
public final class Restore implements Job.Work {
    private final StatusCollector statuses;
    private final Surveyor surveyor;

    /** Reads the store and the cluster, changes nothing, and tells the job what it passes over. Blocks. */
    interface Surveyor {
        /** Empty if there is nothing to plan. */
        Optional<Survey> survey(Execution on) throws IOException;
    }

    private Restore(StatusCollector statuses, Surveyor surveyor) {
        this.statuses = statuses;
        this.surveyor = surveyor;
    }

    /** Brings back a lost cluster's topics, and then its saved state. */
    public static Job.Work ofCluster(StatusCollector statuses, String from, Wish wish) {
        Restore restore = new Restore(statuses, on -> new LostCluster(on, from, wish).survey());
        return wish.topic().isPresent() ? restore : on -> new UnfinishedRestores(on).during(from, restore);
    }

    /** Adopts what the store has of this cluster, and its journal or its logs have lost. */
    public static Restore inPlace(StatusCollector statuses, Wish wish) {
        return new Restore(statuses, on -> new OwnStore(on, statuses, wish).survey());
    }

    /** Restores a kept copy under its own name, or under {@code as}. Without a topic, lists all kept copies. */
    public static Restore ofKept(StatusCollector statuses, KeptCopies kept, Optional<String> as, boolean acceptsLoss) {
        return new Restore(statuses, on -> kept.survey(on, as, acceptsLoss));
    }

    /** Tells which clusters have a folder in the store. */
    public static void listClusters(Execution on) throws IOException {
        Restorer restorer =
                new Restorer(on.store(), SideBySide.ofNode(), found -> found, (folder, why) -> {}, (folder, why) -> {});
        for (String id : restorer.clusters()) {
            int topics = restorer.undeleted(restorer.folders(new Keys(id))).size();
            String state = new SavedStates(on.store(), new Keys(id))
                    .newest(note -> on.job().note("cluster", id, note))
                    .map(index -> "state saved at " + Instant.ofEpochMilli(index.savedMs()))
                    .orElse("no saved state");
            on.job()
                    .ok(
                            "cluster",
                            id,
                            Job.count(topics, "topic") + ", " + state
                                    + (id.equals(on.keys().clusterId()) ? " (this cluster)" : ""));
        }
    }

    @Override
    public void run(Execution on) throws IOException {
        Optional<Survey> survey = surveyor.survey(on);
        if (survey.isPresent()) {
            RestorePlan plan = new RestorePlan(
                    survey.get(), ends -> new Loads(statuses, ends), on.job().hasFailed());
            Set<List<String>> refused = on.run(plan.records());
            on.run(plan.rest(refused));
        }
    }
}
