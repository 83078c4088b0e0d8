package io.ottla.mirror.flow;

import io.ottla.mirror.job.Job;
import java.time.Duration;

/** While the node is cut off, asks whether its tasks can leave their work to another process. They may be stuck in a call across the cut. */
final class ReachJob extends Job {
    private final Flow flow;
    private final Cluster target;

    ReachJob(Flow flow) {
        this.flow = flow;
        target = new Cluster(flow.settings(), flow.settings().target, "reach");
    }

    @Override
    protected void step() {
        if (flow.reach().cutOff().isPresent() && hasElapsed("members", Duration.ofSeconds(2))) {
            flow.usePlugins();
            flow.reach().hasBetterMember(TaskWatch.hasMemberThatIsNotCutOff(flow.settings(), target));
        }
    }

    @Override
    public void close() {
        target.close();
    }
}
