package io.ottla.mirror.flow;

import io.ottla.mirror.job.Job;
import java.time.Duration;
import org.apache.kafka.common.KafkaException;

/** Takes the tasks of a node that is cut off out of their group when a better member joins. A call across the cut would delay that member. */
final class ReachJob extends Job {
    private final Flow flow;
    private final Cluster target;

    ReachJob(Flow flow) {
        this.flow = flow;
        target = new Cluster(flow.settings(), flow.settings().target, "reach");
    }

    @Override
    protected void step() {
        if (flow.reach().isCopyingWhileCutOff() && hasElapsed("members", Duration.ofSeconds(2))) {
            flow.usePlugins();
            try {
                if (TaskWatch.hasMemberThatIsNotCutOff(flow.settings(), target)) {
                    flow.reach().interruptCopying();
                }
            } catch (KafkaException unanswered) {
                // The tasks ask the same coordinator, and report it.
            }
        }
    }

    @Override
    public void close() {
        target.close();
    }
}
