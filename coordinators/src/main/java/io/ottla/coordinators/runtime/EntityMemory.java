package io.ottla.coordinators.runtime;

import io.ottla.actors.health.WarningSource;
import io.ottla.actors.health.state.Finding;
import io.ottla.actors.health.state.WarningKind;
import io.ottla.coordinators.runtime.state.Entity;
import io.ottla.coordinators.runtime.state.EntityBudget;
import io.ottla.limits.LimitRefusals;
import io.ottla.limits.RateLimitedLog;
import java.util.function.Consumer;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/**
 * Holds all groups and transactional ids of the process to an {@link EntityBudget}. They come back with every restart, so a node must not take
 * more than it can load. Thread-safe.
 */
public final class EntityMemory implements WarningSource {
    /** A third of the heap. */
    public static final EntityMemory OF_NODE =
            new EntityMemory(Runtime.getRuntime().maxMemory() / 3);

    /** Refusals begin at 75. */
    private static final int WARN_FROM_PERCENT = 70;

    private final RateLimitedLog refusals =
            RateLimitedLog.onceAMinute(LoggerFactory.getLogger(EntityMemory.class)::warn);
    private final EntityBudget budget;

    private EntityMemory(long limitBytes) {
        this.budget = new EntityBudget(limitBytes);
    }

    @Override
    public synchronized void look(long nowMs, Consumer<Finding> found) {
        if (budget.usedPercent() >= WARN_FROM_PERCENT) {
            String most = budget.largestOwner()
                    .map(owner -> ", and " + owner + " has most")
                    .orElse("");
            found.accept(Finding.of(
                    WarningKind.MEMORY,
                    "groups and transactional ids",
                    "they take " + budget.usedPercent() + " % of their third of the heap" + most
                            + "; new ones are refused from 75 %",
                    0));
        }
    }

    private synchronized boolean hasRoom(EntityBudget.Use entity, long moreBytes) {
        return budget.admits(entity, moreBytes);
    }

    private synchronized void change(EntityBudget.Use before, EntityBudget.Use after) {
        budget.change(before, after);
    }

    /** What one entity takes. For its actor alone. */
    final class Account {
        private final Entity entity;
        private EntityBudget.Use use = EntityBudget.Use.NONE;

        Account(Entity entity) {
            this.entity = entity;
            update();
        }

        /** The first user of an entity owns it. */
        void usedBy(KafkaPrincipal principal) {
            if (use.owner() == null) {
                set(principal, use.bytes());
            }
        }

        /** Whether there is room for so many bytes more. What adds nothing always has. */
        boolean admits(long more) {
            if (more <= 0 || hasRoom(use, more)) {
                return true;
            }
            LimitRefusals.COORDINATOR_MEMORY.add();
            refusals.warn(
                    System.nanoTime(),
                    "groups and transactional ids fill their third of the heap, so " + entity.id()
                            + " cannot begin or grow: delete unused groups, lower transactional.id.expiration.ms, or raise the heap in OTTLA_HEAP_OPTS");
            return false;
        }

        void update() {
            long bytes = entity.heapBytes();
            if (bytes != use.bytes()) {
                set(use.owner(), bytes);
            }
        }

        void close() {
            set(null, 0);
        }

        private void set(@Nullable KafkaPrincipal owner, long bytes) {
            EntityBudget.Use now = new EntityBudget.Use(owner, bytes);
            change(use, now);
            use = now;
        }
    }
}
