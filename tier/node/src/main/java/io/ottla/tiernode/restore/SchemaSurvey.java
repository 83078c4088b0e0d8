package io.ottla.tiernode.restore;

import io.ottla.registry.store.SchemaHistory;
import io.ottla.registry.store.UsedIds;
import io.ottla.tier.saved.SavedStates;
import io.ottla.tier.saved.StateIndex;
import io.ottla.tier.saved.StatePart;
import io.ottla.tiernode.job.Action;
import io.ottla.tiernode.job.Execution;
import io.ottla.tiernode.job.TierContext;
import io.ottla.tiernode.save.SavedSchemas;
import java.io.IOException;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.apache.kafka.common.KafkaException;

/** Compares the registry with saved states. Schemas may be large, so the actions that it gives read them again. Blocks. */
record SchemaSurvey(Execution on, SavedStates states) {
    /** Empty if the registry cannot be read; the job is told so. */
    Optional<Survey.Schemas> ofLost(Optional<StateIndex> index, Wish wish) throws IOException {
        try {
            Set<Long> saved = new HashSet<>();
            visit(index.filter(any -> wish.topic().isEmpty()), withoutIds(one -> saved.add(fingerprint(one))));
            UsedIds own = new UsedIds();
            registry().read(into(own));
            Optional<Action> skip = own.areFarAbove(lostIds(index, false))
                    ? Optional.empty()
                    : Optional.of(any -> skipIds(index, false));
            return Optional.of(new Survey.Schemas(
                    skip,
                    saved.size(),
                    use(saved),
                    List.of(),
                    any -> registry().inTransaction(send -> {
                        if (use(saved) != Survey.Use.EMPTY) {
                            throw new KafkaException(SchemaPlan.OTHER_SCHEMAS);
                        }
                        visit(index, withoutIds(send));
                        return true;
                    })));
        } catch (KafkaException failure) {
            return unreadable(failure);
        }
    }

    /** Like {@link #ofLost}, but for this cluster's states. With an accepted loss, the store gives up the schemas that cannot come back. */
    Optional<Survey.Schemas> ofOwn(Wish wish) throws IOException {
        List<StateIndex> later =
                wish.topic().isEmpty() ? states.keptAndNewest(on.context().storeId()) : List.of();
        Map<String, SchemaHistory.Lack> forgotten = new LinkedHashMap<>();
        try {
            for (StateIndex state : later) {
                registry()
                        .history()
                        .lacksOf(SavedSchemas.history(states, state))
                        .forEach(lack -> forgotten.putIfAbsent(lack.name(), lack));
            }
        } catch (KafkaException failure) {
            return unreadable(failure);
        }
        Action skip = any -> skipIds(states.newest(note -> {}), true);
        return Optional.of(new Survey.Schemas(
                Optional.of(skip), 0, Survey.Use.SAME, List.copyOf(forgotten.values()), any -> {
                    for (StateIndex state : forgotten.isEmpty() ? List.<StateIndex>of() : later) {
                        writeLacking(state);
                    }
                    if (wish.acceptsLoss() && wish.topic().isEmpty()) {
                        states.release(on.context().storeId());
                    }
                }));
    }

    private Optional<Survey.Schemas> unreadable(KafkaException failure) {
        on.job()
                .fail(
                        "schemas",
                        "",
                        TierContext.reason(failure) + "; register no schema until the command has succeeded");
        return Optional.empty();
    }

    private SavedSchemas registry() throws IOException {
        return new SavedSchemas(on.context(), on.admin());
    }

    private void visit(Optional<StateIndex> index, Consumer<StatePart.SchemaRecord> visitor) throws IOException {
        if (index.isPresent()) {
            states.visit(
                    index.get(), StateIndex.Kind.SCHEMAS, part -> part.schemas().forEach(visitor));
        }
    }

    /** {@link #skipIds} writes the record of the highest ids, and an older one must not replace it. */
    private static Consumer<StatePart.SchemaRecord> withoutIds(Consumer<StatePart.SchemaRecord> visitor) {
        return one ->
                Optional.of(one).filter(any -> !one.key().equals(UsedIds.KEY)).ifPresent(visitor);
    }

    private static long fingerprint(StatePart.SchemaRecord record) {
        return ((long) record.key().hashCode() << Integer.SIZE) + record.value().hashCode();
    }

    private Survey.Use use(Set<Long> saved) throws IOException {
        Set<Long> here = new HashSet<>();
        registry().read(withoutIds(one -> here.add(fingerprint(one))));
        return here.isEmpty() ? Survey.Use.EMPTY : here.containsAll(saved) ? Survey.Use.SAME : Survey.Use.OTHER;
    }

    private static Consumer<StatePart.SchemaRecord> into(UsedIds ids) {
        return record -> ids.add(record.key(), record.value().orElse(null));
    }

    /** A lost registry that is a later state of this one had this one's ids too. */
    private UsedIds lostIds(Optional<StateIndex> index, boolean wentBack) throws IOException {
        UsedIds lost = new UsedIds();
        visit(index, into(lost));
        if (wentBack) {
            registry().read(into(lost));
        }
        return lost;
    }

    private void skipIds(Optional<StateIndex> index, boolean wentBack) throws IOException {
        UsedIds lost = lostIds(index, wentBack);
        registry().inTransaction(send -> {
            UsedIds own = new UsedIds();
            registry().read(into(own));
            send.accept(new StatePart.SchemaRecord(
                    UsedIds.KEY,
                    Optional.of(own.skipping(lost, on.context().broker().clock().instant())),
                    -1));
            return true;
        });
    }

    /** Compares again once the other writers are fenced. */
    private void writeLacking(StateIndex state) throws IOException {
        registry().inTransaction(send -> {
            Set<String> keys = registry().history().lacksOf(SavedSchemas.history(states, state)).stream()
                    .filter(lack -> lack.obstacle().isEmpty())
                    .map(SchemaHistory.Lack::key)
                    .collect(Collectors.toSet());
            Map<String, StatePart.SchemaRecord> newest = new LinkedHashMap<>();
            visit(
                    Optional.of(state),
                    one -> Optional.of(one.key()).filter(keys::contains).ifPresent(key -> newest.put(key, one)));
            newest.values().forEach(send);
            return true;
        });
    }
}
