package io.ottla.coordinators.simulation.queues;

import io.ottla.actors.reply.Reply;
import io.ottla.actors.simulation.cluster.ReplicaAccess;
import io.ottla.coordinators.runtime.state.Answer;
import io.ottla.coordinators.runtime.state.Moment;
import io.ottla.coordinators.runtime.state.Turns;
import io.ottla.coordinators.share.state.ShareState;
import io.ottla.coordinators.share.state.StateAnswer;
import io.ottla.coordinators.share.state.StateCommand;
import io.ottla.coordinators.share.state.StateRequest;
import io.ottla.coordinators.share.state.StoredState;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import org.apache.kafka.common.protocol.Errors;

/** The share coordinator during one leadership of its partition. */
final class StateTerm implements Turns.Host {
    private static final long WRITE_TIMEOUT_MS = 500;

    final ReplicaAccess leadership;
    private final QueueWorld world;
    private final ShareState entity = new ShareState(QueueWorld.ID, topic -> true, id -> {});
    private final Turns turns = new Turns(entity, this, WRITE_TIMEOUT_MS);
    private final long electionEnd;

    StateTerm(QueueWorld world, ReplicaAccess leadership) {
        this.world = world;
        this.leadership = leadership;
        this.electionEnd = leadership.log().logEndOffset();
        LongStream.range(0, electionEnd)
                .forEach(offset ->
                        world.decisions.get((int) leadership.at(offset)).forEach(entity::replay));
    }

    /** Every call is preceded by a repeated initialization, which must change nothing. */
    void call(StateRequest request, Reply<StateAnswer> reply) {
        if (leadership.log().highWatermark() < electionEnd) {
            reply.complete(StateAnswer.of(Errors.COORDINATOR_LOAD_IN_PROGRESS));
            return;
        }
        turns.execute(
                new StateCommand.Call(new StateRequest.Initialize(QueueWorld.ID, 1, StoredState.UNSET), unused -> {}),
                now());
        turns.execute(
                new StateCommand.Call(
                        request,
                        answer -> reply.complete(
                                answer.error() == Errors.INVALID_REQUEST
                                        ? StateAnswer.of(Errors.NOT_COORDINATOR)
                                        : answer)),
                now());
    }

    void tick() {
        if (turns.nextDeadlineMs() <= world.nowMs()) {
            turns.timePassed(now());
        }
    }

    StoredState stored() {
        List<StateAnswer> answers = new ArrayList<>();
        entity.decide(new StateCommand.Call(new StateRequest.Summarize(QueueWorld.ID), answers::add), now())
                .answers()
                .forEach(Answer::give);
        return answers.get(0).state();
    }

    private Moment now() {
        return new Moment(world.nowMs(), world.nowMs());
    }

    @Override
    public void append(Turns.Write write) {
        world.decisions.add(write.records());
        leadership.append(world.decisions.size() - 1L, error -> {
            if (error == Errors.NONE) {
                turns.committed(write.writeId(), now());
                world.promises.stored(stored());
            } else {
                turns.refused(write.writeId(), Errors.COORDINATOR_NOT_AVAILABLE, now());
            }
        });
    }

    @Override
    public void beforeAnswers() {
        // Nothing is listed here.
    }

    @Override
    public void failed(RuntimeException failure) {
        throw failure;
    }
}
