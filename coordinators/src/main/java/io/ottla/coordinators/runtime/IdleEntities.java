package io.ottla.coordinators.runtime;

import io.ottla.coordinators.runtime.state.Entity;
import io.ottla.coordinators.runtime.state.EntityListing;
import io.ottla.coordinators.runtime.state.IdleEntity;
import io.ottla.limits.heap.Charge;
import io.ottla.limits.heap.HeapBytes;
import io.ottla.limits.heap.Holder;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** The entities of one shard that have no actor, in their small form. One thread at a time. */
final class IdleEntities {
    /** A node of the map, its slot, and a {@link Resting}. */
    private static final int ENTRY_BYTES = 72;

    private final ShardTerm term;
    private final Map<String, Resting> resting = new HashMap<>();

    private record Resting(IdleEntity form, Holder holder) {}

    /** An entity in its full form, and what is charged for it. */
    record Awake(Entity entity, Charge charge) {}

    IdleEntities(ShardTerm term) {
        this.term = term;
    }

    /** Keeps the small form of an entity in the place of the full one, which {@code charge} paid for. */
    @SuppressWarnings("ReferenceEquality") // the constant stands for no form
    void put(String id, IdleEntity form, Charge charge) {
        charge.close();
        if (form != IdleEntity.NOTHING) {
            resting.put(id, new Resting(form, charge.holder()));
            term.tally().add(charge.holder(), bytes(id, form));
        }
    }

    /** Takes an entity out in its full form. One that is not known is new. */
    Awake wake(String id) {
        Entity entity = copy(id);
        Resting known = resting.remove(id);
        Holder holder =
                known == null ? term.tally().account().holder(term.kind().share(), null, id) : known.holder();
        if (known != null) {
            term.tally().add(holder, -bytes(id, known.form()));
        }
        Charge charge = new Charge(term.tally(), holder);
        charge.set(entity.heapBytes());
        return new Awake(entity, charge);
    }

    /** The full form of an entity that stays idle. It may decide, but must replay nothing. */
    Entity copy(String id) {
        Entity entity = term.kind().create(id);
        Resting known = resting.get(id);
        if (known != null) {
            known.form().restore(entity);
        }
        return entity;
    }

    boolean has(String id) {
        return resting.containsKey(id);
    }

    int size() {
        return resting.size();
    }

    List<String> ids() {
        return List.copyOf(resting.keySet());
    }

    Stream<EntityListing> listings() {
        return resting.entrySet().stream().map(entry -> entry.getValue().form().listing(entry.getKey()));
    }

    private static long bytes(String id, IdleEntity form) {
        return ENTRY_BYTES + HeapBytes.of(id) + form.heapBytes();
    }
}
