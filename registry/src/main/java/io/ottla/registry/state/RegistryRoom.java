package io.ottla.registry.state;

import io.ottla.limits.fairness.LimitRefusals;
import io.ottla.limits.heap.HeapAccount;
import io.ottla.limits.heap.HeapShare;
import io.ottla.limits.heap.Holder;
import io.ottla.limits.heap.Tally;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/** Charges the registry to the heap's account, because every node holds all of it, also after a restart (safety rule X2). Thread-safe. */
public final class RegistryRoom implements AutoCloseable {
    private final Tally tally;

    /** Who has added to each subject first, through this node and since its start. The log does not say. */
    private final Map<SubjectName, String> payers = new HashMap<>();

    private RegistryImage counted = RegistryImage.EMPTY;
    private boolean exact = true;

    /** The account follows what {@code seen} gives, every second. In between, it gets what each decision adds. */
    public RegistryRoom(HeapAccount heap, Supplier<RegistryImage> seen) {
        this.tally = heap.tally(_ -> count(seen.get()));
    }

    /**
     * Lets a decision pass if there is room for what it adds.
     *
     * @throws Refused with 42209
     */
    public synchronized <T> Decision<T> require(String principal, RegistryImage image, Decision<T> decision) {
        long added = decision.entries().stream()
                .mapToLong(entry -> SchemaMemory.added(image, entry))
                .sum();
        Optional<SubjectName> subject = decision.entries().stream()
                .flatMap(entry -> subjectOf(entry).stream())
                .findFirst();
        if (added <= 0 || subject.isEmpty()) {
            return decision;
        }
        if (counted.subjects.isEmpty()) {
            // The registry has been loaded since the last count.
            count(image);
        }
        Holder holder = Holder.of(
                HeapShare.SCHEMAS,
                payers.getOrDefault(subject.get(), principal),
                subject.get().name());
        if (!tally.account().admits(holder, added)) {
            LimitRefusals.SCHEMA_MEMORY.add();
            throw Refused.tooLarge("The registry is full. " + HeapAccount.refusal(holder)
                    + " Only a permanent deletion frees a schema's memory.");
        }
        payers.putIfAbsent(subject.get(), principal);
        // The next count corrects this if the write fails.
        tally.add(holder, added);
        exact = false;
        return decision;
    }

    private static Optional<SubjectName> subjectOf(LogEntry entry) {
        if (entry instanceof LogEntry.SchemaPut put) {
            return Optional.of(put.schema().subject());
        } else if (entry instanceof LogEntry.ConfigPut put) {
            return Optional.of(put.scope());
        }
        return entry instanceof LogEntry.ModePut put ? Optional.of(put.scope()) : Optional.empty();
    }

    private Holder holder(SubjectName subject) {
        return Holder.of(HeapShare.SCHEMAS, payers.get(subject), subject.name());
    }

    @SuppressWarnings("ReferenceEquality") // Comparing the contents would take as long as counting them.
    private synchronized void count(RegistryImage image) {
        if (image == counted && exact) {
            return;
        }
        counted = image;
        exact = true;
        Map<SubjectName, Long> bySubject = new HashMap<>();
        SchemaMemory.stored(image, (subject, bytes) -> bySubject.merge(subject, bytes, Long::sum));
        payers.keySet().retainAll(bySubject.keySet());
        Map<Holder, Long> byHolder = new HashMap<>();
        bySubject.forEach((subject, bytes) -> byHolder.merge(holder(subject), bytes, Long::sum));
        tally.set(byHolder);
    }

    @Override
    public void close() {
        tally.close();
    }
}
