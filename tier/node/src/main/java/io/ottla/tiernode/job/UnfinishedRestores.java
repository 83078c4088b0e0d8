package io.ottla.tiernode.job;

import io.ottla.tier.restore.Restorer;
import io.ottla.tier.store.Content;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/**
 * The restores of lost clusters that have begun and not succeeded. An operator deletes such a cluster's folder after a flush, and it may
 * still be the only copy of a topic or of the groups (safety rule D6). Blocks.
 */
public record UnfinishedRestores(Execution on) {
    /** Does the restore. Its marker stays if it fails or is killed. */
    public void during(String clusterId, Job.Work restore) throws IOException {
        boolean marks = on.executes() && clusters().contains(clusterId);
        if (marks) {
            on.store().put(marker(clusterId), Content.of(new byte[0]));
        }
        restore.run(on);
        if (marks && !on.job().hasFailed()) {
            on.store().delete(marker(clusterId));
        }
    }

    /** Fails the job for each one whose cluster still has a folder. */
    public void requireNone() throws IOException {
        List<String> markers = new ArrayList<>();
        on.store().list(on.keys().restoring(), object -> markers.add(object.key()));
        for (String clusterId : markers.isEmpty() ? List.<String>of() : clusters()) {
            if (markers.contains(marker(clusterId))) {
                on.job()
                        .fail(
                                "cluster",
                                clusterId,
                                "its restore has failed or not ended, so keep its folder and run the restore again. To give the restore up, delete the object "
                                        + marker(clusterId));
            }
        }
    }

    private List<String> clusters() throws IOException {
        return new Restorer(on.store()).clusters();
    }

    private String marker(String clusterId) {
        return on.keys().restoring() + "/" + clusterId;
    }
}
