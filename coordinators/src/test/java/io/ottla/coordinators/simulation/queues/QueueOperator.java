package io.ottla.coordinators.simulation.queues;

import io.ottla.limits.conventions.HandledLetters;
import io.ottla.limits.conventions.HandledLetters.Source;
import io.ottla.limits.conventions.LetterCall;
import io.ottla.limits.conventions.LetterCall.Answer;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.apache.kafka.common.Uuid;

/** Redrives some dead letters, and repeats its calls long after they have passed. It checks Q7. */
final class QueueOperator {
    private static final Source LETTERS = new Source(new Uuid(2, 2), 0);

    private final QueueWorld world;
    /** For each letter that it has chosen, the job. */
    private final List<Long> jobs = new ArrayList<>();

    private final Set<Long> chosen = new HashSet<>();
    private final Set<Long> done = new HashSet<>();
    private final Set<Long> answered = new HashSet<>();
    private final Set<Long> deliveredSince = new HashSet<>();

    QueueOperator(QueueWorld world) {
        this.world = world;
    }

    void letterCommitted(long job) {
        if (job % 2 == 0 && !world.isPeace() && chosen.add(job)) {
            jobs.add(job);
        }
    }

    /** Whether the job may come again although it was finished. */
    boolean hasChosen(long job) {
        return chosen.contains(job);
    }

    void delivered(long job) {
        if (hasChosen(job)) {
            deliveredSince.add(job);
        }
    }

    void act() {
        if (world.isPeace()) {
            return;
        }
        if (!jobs.isEmpty()) {
            int letter = Math.max(0, jobs.size() - 1 - world.cluster().random().nextInt(6));
            long job = jobs.get(letter);
            long named = world.keeps(QueueRule.REMEMBER_LETTERS) ? letter : world.nowMs();
            var call = new LetterCall(LETTERS, new HandledLetters.Range(named, named), job, LetterCall.Kind.REDRIVE);
            world.send(
                    world.cluster().outside(),
                    QueueWorld.RECORDS,
                    node -> world.leader(node)
                            .ifPresent(leader -> leader.redrive(call, answer -> stored(job, answer))));
        }
        world.cluster().time().after(20 + world.cluster().random().nextInt(100), this::act);
    }

    private void stored(long job, Answer answer) {
        world.promises.check(
                answer != Answer.DONE || done.add(job), "Q7: the letter of offset " + job + " is redriven twice");
        if (answer == Answer.DONE || answer == Answer.HANDLED_BEFORE) {
            answered.add(job);
        }
    }

    /** Returns how many jobs it has redriven. */
    long check() {
        answered.forEach(job -> world.promises.check(
                deliveredSince.contains(job), "Q7: the redriven offset " + job + " was not delivered"));
        return answered.size();
    }
}
