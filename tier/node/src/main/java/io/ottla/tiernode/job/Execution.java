package io.ottla.tiernode.job;

import io.ottla.actors.metadata.TopicImage;
import io.ottla.tier.format.Keys;
import io.ottla.tier.read.Indexes;
import io.ottla.tier.store.ObjectStore;
import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.KafkaException;
import org.jspecify.annotations.Nullable;

/** Shows the steps of plans, and with {@code --execute} carries them out. It also has what surveys and actions work with. For one thread. */
public final class Execution implements AutoCloseable {
    private final TierContext context;
    private final Job job;
    private final ObjectStore store;
    private final boolean executes;
    private @Nullable Admin admin;

    public Execution(TierContext context, Job job, ObjectStore store, boolean executes) {
        this.context = context;
        this.job = job;
        this.store = store;
        this.executes = executes;
    }

    public TierContext context() {
        return context;
    }

    public Job job() {
        return job;
    }

    public ObjectStore store() {
        return store;
    }

    boolean executes() {
        return executes;
    }

    /** The keys of this cluster's folder. */
    public Keys keys() {
        return new Keys(context.node().clusterId());
    }

    /** A client with the node's rights. The audit log names the job's caller. */
    public Admin admin() throws IOException {
        if (admin == null) {
            admin = context.openAdmin(job);
        }
        return admin;
    }

    /** Goes through the steps. Returns the kinds and names whose change was refused; their later notes are left out. Blocks. */
    public Set<List<String>> run(Plan plan) throws IOException {
        Set<List<String>> refused = new HashSet<>();
        for (Plan.Step step : plan.steps()) {
            JobReport.Line line = step.line();
            List<String> subject = List.of(line.kind(), line.name());
            try {
                for (Action action : step.actions()) {
                    if (executes) {
                        action.apply(this);
                    } else {
                        action.validate(this);
                    }
                }
            } catch (KafkaException refusal) {
                job.fail(line.kind(), line.name(), TierContext.reason(refusal));
                refused.add(subject);
                continue;
            }
            boolean isChange = line.outcome() == JobReport.Outcome.RESTORED || line.outcome() == JobReport.Outcome.DONE;
            if (!line.text().isEmpty() && !(line.outcome() == JobReport.Outcome.NOTE && refused.contains(subject))) {
                job.add(
                        isChange && !executes ? JobReport.Outcome.PLANNED : line.outcome(),
                        line.kind(),
                        line.name(),
                        line.text());
            }
        }
        return refused;
    }

    /** Runs a plan of one change. Returns whether it was accepted. */
    public boolean change(String kind, String name, String text, Action... actions) throws IOException {
        Plan plan = new Plan();
        plan.change(kind, name, text, actions);
        return run(plan).isEmpty();
    }

    /** Whether another cluster has taken a topic of this one over; the job is told so. */
    public boolean hasOtherOwner(TopicImage topic) throws IOException {
        Optional<String> why = Indexes.uncached(store).otherOwner(keys().topic(topic.id()));
        why.ifPresent(text -> job.fail("topic", topic.name(), text));
        return why.isPresent();
    }

    @Override
    public void close() {
        if (admin != null) {
            admin.close();
        }
    }
}
