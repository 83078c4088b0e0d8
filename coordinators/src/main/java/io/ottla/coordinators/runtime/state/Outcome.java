package io.ottla.coordinators.runtime.state;

import io.ottla.actors.reply.Reply;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.apache.kafka.common.protocol.Errors;

/**
 * The result of a command or a timer. The runtime appends the records, waits for their commit, replays them and then
 * sends the responses. Without records it responds at once.
 *
 * @param records to be appended, in order; as one batch except for those that are separate
 * @param answers to be given afterwards, in order
 * @param separate how many of the first records need no common batch: there may be more of them than one can hold
 */
public record Outcome(List<CoordinatorRecord> records, List<Answer<?>> answers, int separate) {
    /** Nothing came of it. */
    public static final Outcome NOTHING = new Outcome(List.of(), List.of());

    private static final int SEPARATE_PART = 20;

    /** All records are committed, or none. */
    public Outcome(List<CoordinatorRecord> records, List<Answer<?>> answers) {
        this(records, answers, 0);
    }

    /** An answer that needs no record. */
    public static <T> Outcome answer(Reply<T> to, T value) {
        return new Outcome(List.of(), List.of(Answer.always(to, value)));
    }

    /** The records as they may be written: each list as one, and those that are separate in small ones, which fit into any batch. */
    List<List<CoordinatorRecord>> parts() {
        if (separate <= SEPARATE_PART || records.isEmpty()) {
            return List.of(records);
        }
        List<List<CoordinatorRecord>> parts = new ArrayList<>();
        for (int from = 0; from < separate; from += SEPARATE_PART) {
            parts.add(records.subList(from, Math.min(separate, from + SEPARATE_PART)));
        }
        if (separate < records.size()) {
            parts.add(records.subList(separate, records.size()));
        }
        return parts;
    }

    /** Whether something must be committed before the answers go out. */
    public boolean writes() {
        return !records.isEmpty();
    }

    /** This and then that. */
    public Outcome and(Outcome more) {
        List<CoordinatorRecord> allRecords = new ArrayList<>(records);
        allRecords.addAll(more.records);
        List<Answer<?>> allAnswers = new ArrayList<>(answers);
        allAnswers.addAll(more.answers);
        return new Outcome(allRecords, allAnswers, separate);
    }

    /** Collects an outcome while a decision is taken. */
    public static final class Builder {
        private final List<CoordinatorRecord> separate = new ArrayList<>();
        private final List<CoordinatorRecord> records = new ArrayList<>();
        private final List<Answer<?>> answers = new ArrayList<>();

        /** Has a record written. */
        public void write(CoordinatorRecord record) {
            records.add(record);
        }

        /** Has a record written, before the others, that makes sense without any of them. */
        public void writeSeparately(CoordinatorRecord record) {
            separate.add(record);
        }

        /** Gives an answer, whatever becomes of the records. */
        public <T> void answer(Reply<T> to, T value) {
            answers.add(Answer.always(to, value));
        }

        /** Gives an answer once the records are committed, or the other one when they are refused. */
        public <T> void answer(Reply<T> to, T value, Function<Errors, T> otherwise) {
            answers.add(new Answer<>(to, value, otherwise));
        }

        /** What has been collected. */
        public Outcome build() {
            if (separate.isEmpty()) {
                return records.isEmpty() && answers.isEmpty() ? NOTHING : new Outcome(records, answers);
            }
            List<CoordinatorRecord> all = new ArrayList<>(separate);
            all.addAll(records);
            return new Outcome(all, answers, separate.size());
        }
    }
}
