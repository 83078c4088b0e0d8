package io.ottla.mirror.flow;

import io.ottla.mirror.job.Job;
import io.ottla.parts.stall.Stall;
import java.time.Duration;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Logs stalls. It calls no cluster, so it goes on while the tasks wait for one. */
final class StatusJob extends Job {
    private static final Logger LOG = LoggerFactory.getLogger(StatusJob.class);

    private final Flow flow;
    private String loggedReason = "";

    StatusJob(Flow flow) {
        this.flow = flow;
    }

    @Override
    protected void step() {
        if (!hasElapsed("status", Duration.ofSeconds(1))) {
            return;
        }
        Optional<Stall> stall = flow.stall();
        String reason = stall.map(Stall::reason).orElse("");
        // What a task waits for changes with each retry, so only the first reason and reported problems are logged.
        boolean explained = flow.problems().current().values().stream().anyMatch(reason::endsWith);
        if (stall.isPresent() && (loggedReason.isEmpty() || (explained && !reason.equals(loggedReason)))) {
            loggedReason = reason;
            LOG.warn(
                    "Flow {} is stalled since {}: {}",
                    flow.settings().name(),
                    stall.get().since(),
                    stall.get().reason());
        } else if (stall.isEmpty() && !loggedReason.isEmpty()) {
            loggedReason = "";
            LOG.info("Flow {} is no longer stalled", flow.settings().name());
        }
    }

    @Override
    public void close() {}
}
