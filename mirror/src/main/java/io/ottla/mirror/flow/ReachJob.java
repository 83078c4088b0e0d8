package io.ottla.mirror.flow;

import io.ottla.mirror.job.Job;
import java.time.Duration;
import org.apache.kafka.common.KafkaException;

/** While the node is cut off, asks whether its tasks can leave their work to another process. They may be stuck in a call across the cut. */
final class ReachJob extends Job {
    private final Flow flow;
    private final Cluster target;
    private boolean wasCutOff;
    private boolean recovered;

    ReachJob(Flow flow) {
        this.flow = flow;
        target = new Cluster(flow.settings(), flow.settings().target, "reach");
    }

    @Override
    protected void step() {
        if (hasElapsed("members", Duration.ofSeconds(1))) {
            boolean cutOff = flow.reach().cutOff().isPresent();
            // The process's own tasks need a moment to leave the group. Until then they look like better members.
            if (cutOff && wasCutOff) {
                ask();
            }
            recovered = wasCutOff || !cutOff;
            wasCutOff = cutOff;
        }
    }

    private void ask() {
        flow.usePlugins();
        try {
            flow.reach().hasBetterMember(TaskWatch.hasMemberThatIsNotCutOff(flow.settings(), target));
        } catch (KafkaException e) {
            flow.reach().unanswered();
            throw e;
        }
    }

    @Override
    protected boolean hasRecovered() {
        return recovered;
    }

    @Override
    public void close() {
        target.close();
    }
}
