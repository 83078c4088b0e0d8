package io.ottla.coordinators.runtime;

import io.ottla.coordinators.runtime.state.CoordinatorCommand;
import io.ottla.coordinators.runtime.state.Entity;
import io.ottla.limits.LimitRefusals;
import io.ottla.limits.RateLimitedLog;
import java.util.concurrent.atomic.AtomicLong;
import org.slf4j.LoggerFactory;

/**
 * Bounds the heap of all groups and transactional ids of the process (safety rule X1). They come back with every restart, so a node must
 * not take more than it can load. The last quarter is kept for small ones. Thread-safe.
 */
final class EntityMemory {
    static final EntityMemory OF_NODE = new EntityMemory(Runtime.getRuntime().maxMemory() / 3);

    private static final int SMALL_BYTES = 64 << 10;

    private final RateLimitedLog refusals =
            RateLimitedLog.onceAMinute(LoggerFactory.getLogger(EntityMemory.class)::warn);
    private final AtomicLong used = new AtomicLong();
    private final long limitBytes;

    EntityMemory(long limitBytes) {
        this.limitBytes = limitBytes;
    }

    /** What one entity takes. For its actor alone. */
    final class Account {
        private final Entity entity;
        private long bytes;

        Account(Entity entity) {
            this.entity = entity;
            update();
        }

        /** Whether there is room for what the command adds. A command that adds nothing always has. */
        boolean admits(CoordinatorCommand command) {
            long more = entity.growth(command);
            if (more <= 0 || used.get() + more <= (bytes + more > SMALL_BYTES ? limitBytes / 4 * 3 : limitBytes)) {
                return true;
            }
            LimitRefusals.COORDINATOR_MEMORY.add();
            refusals.warn(
                    System.nanoTime(),
                    "groups and transactional ids fill their third of the heap, so " + entity.id()
                            + " cannot begin or grow: delete unused groups, or raise the heap in OTTLA_HEAP_OPTS");
            return false;
        }

        void update() {
            set(entity.heapBytes());
        }

        void close() {
            set(0);
        }

        private void set(long now) {
            if (now != bytes) {
                used.addAndGet(now - bytes);
                bytes = now;
            }
        }
    }
}
