package io.ottla.coordinators.runtime.state;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.jspecify.annotations.Nullable;

/**
 * Divides the heap for groups and transactional ids (safety rules X1 and X3). Anybody takes from the first three quarters. The last one is
 * for principals who hold little, and for the small entities of those who have few. Not thread-safe.
 */
public final class EntityBudget {
    private static final int SMALL_BYTES = 64 << 10;

    /** About what a member takes, at most. */
    private static final int ORDINARY_GROWTH_BYTES = 16 << 10;

    /** In the last quarter, a principal may hold one byte for this many that are free. */
    private static final int FREE_FOR_EACH = 8;

    private final long limitBytes;
    private final Map<KafkaPrincipal, Held> byOwner = new HashMap<>();
    private long usedBytes;

    /** What one entity takes. It has no owner until a client uses it on this node. */
    public record Use(@Nullable KafkaPrincipal owner, long bytes) {
        /** Nothing. */
        public static final Use NONE = new Use(null, 0);

        private long smallBytes() {
            return bytes > SMALL_BYTES ? 0 : bytes;
        }
    }

    private record Held(long bytes, long smallBytes) {
        static final Held NOTHING = new Held(0, 0);
    }

    /** Nothing is used yet. */
    public EntityBudget(long limitBytes) {
        this.limitBytes = limitBytes;
    }

    /** Whether an entity may grow by this much. */
    public boolean admits(Use entity, long moreBytes) {
        long free = limitBytes - usedBytes - moreBytes;
        Held held = byOwner.getOrDefault(entity.owner(), Held.NOTHING);
        boolean hasFew =
                entity.bytes() + moreBytes <= SMALL_BYTES && (held.smallBytes() + moreBytes) * FREE_FOR_EACH <= free;
        boolean hasLittle = (held.bytes() + moreBytes) * FREE_FOR_EACH <= free;
        // Running applications replace their members. The user who has filled the memory stops sooner.
        boolean goesOn = entity.bytes() > 0
                && moreBytes <= ORDINARY_GROWTH_BYTES
                && free >= (held.bytes() > limitBytes / 4 ? limitBytes / 8 : 0);
        return free >= limitBytes / 4 || hasLittle || hasFew || goesOn;
    }

    /** An entity has changed its size or got an owner. */
    public void change(Use before, Use after) {
        add(before, -1);
        add(after, 1);
    }

    private void add(Use entity, int sign) {
        usedBytes += sign * entity.bytes();
        KafkaPrincipal owner = entity.owner();
        if (owner != null) {
            Held old = byOwner.getOrDefault(owner, Held.NOTHING);
            Held held = new Held(old.bytes() + sign * entity.bytes(), old.smallBytes() + sign * entity.smallBytes());
            if (held.bytes() == 0) {
                byOwner.remove(owner);
            } else {
                byOwner.put(owner, held);
            }
        }
    }

    /** The used part of the bound, in percent. */
    public long usedPercent() {
        return usedBytes * 100 / limitBytes;
    }

    /** The principal who holds most. */
    public Optional<KafkaPrincipal> largestOwner() {
        return byOwner.entrySet().stream()
                .max((one, other) ->
                        Long.compare(one.getValue().bytes(), other.getValue().bytes()))
                .map(Map.Entry::getKey);
    }
}
