package io.ottla.coordinators.group;

import io.ottla.actors.health.WarningSource;
import io.ottla.actors.health.state.Finding;
import io.ottla.actors.health.state.WarningKind;
import io.ottla.actors.time.Uptime;
import io.ottla.coordinators.group.state.GroupCommand;
import io.ottla.coordinators.group.state.ShareGroupCommand;
import io.ottla.coordinators.group.state.share.StateJob;
import io.ottla.coordinators.share.ShareStateTopic;
import io.ottla.coordinators.share.ShareStates;
import io.ottla.coordinators.share.state.StateAnswer;
import java.util.List;
import java.util.function.Consumer;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/** Carries share groups' jobs to the share coordinators, and warns while they fail. Thread-safe. */
public final class StateJobRunner implements WarningSource {
    /** A failed job is repeated sooner than this, so an older failure is over. */
    private static final long FAILURE_STANDS_MS = 15_000;

    private final ShareStates states;
    private volatile @Nullable Failure latest;

    private record Failure(String groupId, Errors error, long atMs) {}

    /** A runner for these coordinators. */
    public StateJobRunner(ShareStates states) {
        this.states = states;
    }

    /** Runs the job, and reports its end. */
    public void run(StateJob job, Consumer<GroupCommand> group) {
        if (job.failure() != Errors.NONE) {
            group.accept(new ShareGroupCommand.JobEnded(job, job.failure()));
            return;
        }
        states.callAll(job.requests())
                .handle((answers, failure) ->
                        failure == null ? firstError(job, answers) : Errors.COORDINATOR_NOT_AVAILABLE)
                .thenAccept(error -> {
                    note(job.groupId(), error);
                    group.accept(new ShareGroupCommand.JobEnded(job, error));
                });
    }

    private static Errors firstError(StateJob job, List<StateAnswer> answers) {
        return answers.stream()
                .map(StateAnswer::error)
                .filter(error -> !job.isDoneBy(error))
                .findFirst()
                .orElse(Errors.NONE);
    }

    private void note(String groupId, Errors error) {
        Failure before = latest;
        if (error != Errors.NONE && error != Errors.UNKNOWN_TOPIC_OR_PARTITION) {
            latest = new Failure(groupId, error, Uptime.ms());
        } else if (before != null && before.groupId().equals(groupId)) {
            latest = null;
        }
    }

    @Override
    public void look(long nowMs, Consumer<Finding> found) {
        Failure failure = latest;
        if (failure != null && nowMs - failure.atMs() < FAILURE_STANDS_MS) {
            found.accept(Finding.of(
                    WarningKind.STALLED_QUEUE,
                    failure.groupId(),
                    "the share group cannot change its states in " + ShareStateTopic.NAME + ": " + failure.error(),
                    0));
        }
    }
}
