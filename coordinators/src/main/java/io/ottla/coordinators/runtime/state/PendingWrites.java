package io.ottla.coordinators.runtime.state;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The writes of one entity that are on their way to the log, by number. */
final class PendingWrites {
    private final Map<Long, Part> parts = new LinkedHashMap<>();
    private long lastWriteId;
    private long nextLateMs = Long.MAX_VALUE;

    /** A write, and the outcome that it belongs to. */
    record Part(PendingOutcome whole, Turns.Write write) {}

    /** Numbers the writes that an outcome takes. */
    PendingOutcome add(Outcome outcome, long patientUntilMs) {
        List<Turns.Write> writes = new ArrayList<>();
        for (List<CoordinatorRecord> part : outcome.parts()) {
            writes.add(new Turns.Write(++lastWriteId, part));
        }
        PendingOutcome pending = new PendingOutcome(outcome, writes, patientUntilMs);
        writes.forEach(write -> parts.put(write.writeId(), new Part(pending, write)));
        nextLateMs = Math.min(nextLateMs, pending.patientUntilMs());
        return pending;
    }

    /** A write has arrived: it is not pending any more. */
    Part remove(long writeId) {
        Part part = parts.remove(writeId);
        if (part == null) {
            throw new IllegalStateException("there is no write " + writeId);
        }
        return part;
    }

    boolean isEmpty() {
        return parts.isEmpty();
    }

    /** When somebody has waited too long, steady clock; now and then too early. */
    long nextLateMs() {
        return nextLateMs;
    }

    /** Takes the answers for which somebody has waited too long. */
    List<Answer<?>> takeLate(long nowMs) {
        List<Answer<?>> late = new ArrayList<>();
        nextLateMs = Long.MAX_VALUE;
        for (Part part : parts.values()) {
            if (part.whole().patientUntilMs() <= nowMs) {
                late.addAll(part.whole().takeAnswers());
            }
            nextLateMs = Math.min(nextLateMs, part.whole().patientUntilMs());
        }
        return late;
    }

    /** Nothing will be heard of them any more: takes the answers that are still due. */
    List<Answer<?>> takeAll() {
        List<Answer<?>> due = new ArrayList<>();
        parts.values().forEach(part -> due.addAll(part.whole().takeAnswers()));
        parts.clear();
        return due;
    }
}
