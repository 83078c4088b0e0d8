package io.ottla.coordinators.group.state.share;

import io.ottla.actors.reply.Reply;
import io.ottla.coordinators.group.state.assignor.PartitionSet;
import io.ottla.coordinators.group.state.assignor.TopicsView;
import io.ottla.coordinators.runtime.state.Moment;
import io.ottla.coordinators.runtime.state.Outcome;
import io.ottla.coordinators.share.state.SharePartitionId;
import io.ottla.coordinators.share.state.StateRequest;
import io.ottla.coordinators.share.state.StoredState;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/**
 * Decides when a share group creates, resets and deletes the stored states of its partitions. A record announces each job, so the next
 * coordinator finishes it. One job runs at a time, so that a deletion cannot overtake the creation that follows it.
 */
public final class StateJobs {
    /** After this time, a job whose end was not reported counts as failed. Jobs give up earlier. */
    private static final long LOST_AFTER_MS = 30_000;

    private static final long RETRY_AFTER_MS = 1_000;
    private static final Reply<Errors> NOBODY = error -> {};

    private final ShareGroup group;
    private StateJob.@Nullable Kind running;
    private long notBeforeMs;

    /** The jobs of one group. */
    public StateJobs(ShareGroup group) {
        this.group = group;
    }

    /** The log is replayed. Jobs that it announces are due at once. */
    public void start(Moment now) {
        notBeforeMs = now.steadyMs();
    }

    /** Whether an administrator's change is under way. Members wait for it, and join afterwards. */
    public boolean isChanging(Moment now) {
        return isBusy(now) && running != StateJob.Kind.INITIALIZE;
    }

    /** Whether no job runs or is due. */
    public boolean isIdle() {
        return running == null && nextDeadlineMs() == Long.MAX_VALUE;
    }

    private boolean isBusy(Moment now) {
        return running != null && now.steadyMs() < notBeforeMs;
    }

    /** When {@link #onTime} has a job to start, steady clock. */
    public long nextDeadlineMs() {
        boolean due = !group.states.deleting().isEmpty()
                || !group.states.initializing().isEmpty();
        return due ? notBeforeMs : Long.MAX_VALUE;
    }

    /** Starts the job that the records call for. */
    public Outcome onTime(Moment now) {
        Outcome.Builder out = new Outcome.Builder();
        StatePartitions states = group.states;
        if (!states.deleting().isEmpty()) {
            delete(StateJob.Kind.DELETE, states, NOBODY, now, out);
        } else {
            List<StateRequest> requests = requests(states.initializing(), this::creation);
            begin(
                    new StateJob(
                            group.id, StateJob.Kind.INITIALIZE, states.initializing(), requests, NOBODY, Errors.NONE),
                    now,
                    out);
        }
        return out.build();
    }

    /** A new partition begins at 0 (KAFKA-20742), in an epoch so low that a repeated job replaces no state. */
    private StateRequest creation(SharePartitionId id) {
        return group.states.isNew(id.topicId(), id.partition())
                ? new StateRequest.Initialize(id, StoredState.NONE.stateEpoch(), 0)
                : new StateRequest.Initialize(id, group.epoch(), StoredState.UNSET);
    }

    /** Sets start offsets. Everything from there on is delivered again. The group is created if it does not exist. */
    public Outcome reset(Map<SharePartitionId, Long> offsets, Reply<Errors> reply, Moment now) {
        Errors refusal = refusal(now);
        if (refusal != Errors.NONE || !group.states.deleting().isEmpty()) {
            return Outcome.answer(reply, refusal == Errors.NONE ? Errors.COORDINATOR_LOAD_IN_PROGRESS : refusal);
        }
        Outcome.Builder out = new Outcome.Builder();
        int epoch = group.bump(group.epoch.mark(), out);
        PartitionSet.Builder named = new PartitionSet.Builder();
        List<StateRequest> requests = new ArrayList<>();
        offsets.forEach((id, offset) -> {
            named.add(id.topicId(), id.partition());
            requests.add(new StateRequest.Initialize(id, epoch, offset));
        });
        PartitionSet partitions = named.build();
        group.write(group.states.resetting(partitions, topics()), out);
        begin(new StateJob(group.id, StateJob.Kind.RESET, partitions, requests, reply, Errors.NONE), now, out);
        return out.build();
    }

    /** Deletes the states of these topics, so that the reset policy decides anew. */
    public Outcome deleteTopics(Set<Uuid> topics, Reply<Errors> reply, Moment now) {
        return delete(StateJob.Kind.DELETE, topics, reply, now);
    }

    /** Deletes all states, and then the group. */
    public Outcome deleteGroup(Reply<Errors> reply, Moment now) {
        return delete(StateJob.Kind.DELETE_GROUP, group.states.names().keySet(), reply, now);
    }

    private Outcome delete(StateJob.Kind kind, Set<Uuid> topics, Reply<Errors> reply, Moment now) {
        Errors refusal = refusal(now);
        if (refusal != Errors.NONE) {
            return Outcome.answer(reply, refusal);
        }
        Outcome.Builder out = new Outcome.Builder();
        StatePartitions next = group.states.deleting(topics, topics());
        group.write(next, out);
        delete(kind, next, reply, now, out);
        return out.build();
    }

    private void delete(
            StateJob.Kind kind, StatePartitions states, Reply<Errors> reply, Moment now, Outcome.Builder out) {
        TopicsView topics = topics();
        PartitionSet partitions =
                StatePartitions.allOf(states.deleting().stream().flatMap(id -> topics.topic(id).stream()));
        begin(
                new StateJob(
                        group.id, kind, partitions, requests(partitions, StateRequest.Delete::new), reply, Errors.NONE),
                now,
                out);
    }

    private Errors refusal(Moment now) {
        if (group.size() > 0) {
            return Errors.NON_EMPTY_GROUP;
        }
        return isBusy(now) ? Errors.COORDINATOR_LOAD_IN_PROGRESS : Errors.NONE;
    }

    private List<StateRequest> requests(PartitionSet partitions, Function<SharePartitionId, StateRequest> request) {
        List<StateRequest> requests = new ArrayList<>();
        partitions.forEach(
                (topic, number) -> requests.add(request.apply(new SharePartitionId(group.id, topic, number))));
        return requests;
    }

    private void begin(StateJob job, Moment now, Outcome.Builder out) {
        running = job.kind();
        notBeforeMs = now.steadyMs() + LOST_AFTER_MS;
        out.answer(group.context.jobs(), job, job::calledOff);
    }

    /** Notes the end of a job, and answers who asked for it. */
    public Outcome ended(StateJob job, Errors error, Moment now) {
        running = null;
        notBeforeMs = now.steadyMs() + (error == Errors.NONE ? 0 : RETRY_AFTER_MS);
        Outcome.Builder out = new Outcome.Builder();
        if (group.exists()) {
            note(job, error, out);
        }
        out.answer(job.done(), error, refused -> refused);
        return out.build();
    }

    private void note(StateJob job, Errors error, Outcome.Builder out) {
        StatePartitions states = group.states;
        if (error != Errors.NONE) {
            group.write(states.wanting(PartitionSet.EMPTY, topics()), out);
        } else if (job.kind() == StateJob.Kind.INITIALIZE || job.kind() == StateJob.Kind.RESET) {
            group.write(states.afterInitializing(job.partitions(), topics()), out);
        } else if (job.kind() == StateJob.Kind.DELETE_GROUP && group.size() == 0) {
            group.forget(out);
        } else {
            group.write(states.afterDeleting(topics()), out);
        }
    }

    /** Keeps only the names of deleted topics in the group's record. The share coordinators delete their states by themselves. */
    public Outcome forgetDeletedTopics() {
        Outcome.Builder out = new Outcome.Builder();
        group.write(group.states.wanting(PartitionSet.EMPTY, topics()), out);
        return out.build();
    }

    private TopicsView topics() {
        return group.context.topics().get();
    }
}
