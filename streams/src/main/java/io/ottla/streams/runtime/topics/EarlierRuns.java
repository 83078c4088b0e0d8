package io.ottla.streams.runtime.topics;

import io.ottla.streams.runtime.Instance;
import io.ottla.streams.task.OffsetMetadata;
import io.ottla.streams.topology.Layout;
import java.util.List;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Makes an instance place its keys and lay out its topology as the application did before, because its state is only
 * found that way. All evidence is in the cluster, so every instance decides alike. Thread-safe.
 */
public final class EarlierRuns {
    private static final Logger LOG = LoggerFactory.getLogger(EarlierRuns.class);

    private final Instance app;
    private boolean layoutKnown;

    /** Asks the cluster only about what matters for the topology and is not configured. */
    public EarlierRuns(Instance app) {
        this.app = app;
        layoutKnown =
                !app.plan().layoutsDiffer() || Layout.configured(app.config()).isPresent();
    }

    /** Call before a thread joins its group. The first call may wait for the brokers. */
    public synchronized void findLayout() {
        if (layoutKnown) {
            return;
        }
        Layout found = layoutOf(PastCommits.of(app));
        if (found == Layout.EARLIER) {
            LOG.warn(
                    "Application {} keeps the optimized topology of Ottla 0.1.0, because its state and its unread records fit that one."
                            + " Kafka Streams would not find that state. To change over, stop all instances and reset the application,"
                            + " or use a new application.id. topology.layout=0.1.0 keeps the topology without this warning",
                    app.settings().applicationId());
        }
        app.setPlan(app.plan().in(found));
        layoutKnown = true;
    }

    /** This engine names its layout in each commit. Of the commits that name none, only Kafka's have a leader epoch. */
    static Layout layoutOf(List<OffsetAndMetadata> commits) {
        return commits.stream()
                .flatMap(commit -> OffsetMetadata.marks(commit.metadata()).layout().stream())
                .reduce((first, second) -> first == second ? first : Layout.EARLIER)
                .orElse(
                        commits.isEmpty()
                                        || commits.stream()
                                                .anyMatch(commit ->
                                                        commit.leaderEpoch().isPresent())
                                ? Layout.KAFKA
                                : Layout.EARLIER);
    }

    /** Call before a task starts. The first call waits for the brokers if a sink depends on the placement. */
    public void findPlacement() {
        if (app.placement().isEmpty()) {
            synchronized (this) {
                app.setPlacement(app.placement().orElseGet(() -> WindowedKeys.find(app)));
            }
        }
    }
}
