package io.ottla.coordinators.share.state;

import io.ottla.coordinators.runtime.state.Answer;
import io.ottla.coordinators.runtime.state.Moment;
import io.ottla.coordinators.runtime.state.Outcome;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.Uuid;

/** A share coordinator's entity whose records are committed at once. */
public final class TestState {
    /** The share partition that it stores. */
    public static final SharePartitionId ID = new SharePartitionId("work:ers", new Uuid(1, 2), 3);

    private static final Moment NOW = new Moment(1_000, 1);

    final List<SharePartitionId> reminders = new ArrayList<>();
    private final ShareState entity = new ShareState(ID, topic -> true, reminders::add);
    private int records;

    /** Decides a request. */
    public StateAnswer call(StateRequest request) {
        List<StateAnswer> answers = new ArrayList<>();
        Outcome outcome = entity.decide(new StateCommand.Call(request, answers::add), NOW);
        outcome.records().forEach(entity::replay);
        records += outcome.records().size();
        outcome.answers().forEach(Answer::give);
        return answers.get(0);
    }

    /** Lets the time pass until so long after the calls. */
    void after(long ms) {
        if (entity.nextDeadlineMs() <= NOW.steadyMs() + ms) {
            entity.onTime(new Moment(NOW.wallMs() + ms, NOW.steadyMs() + ms));
        }
    }

    /** What is stored. */
    public StoredState stored() {
        return call(new StateRequest.Summarize(ID)).state();
    }

    /** How many records it has written. */
    int records() {
        return records;
    }
}
