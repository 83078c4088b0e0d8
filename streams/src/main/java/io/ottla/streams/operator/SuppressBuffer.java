package io.ottla.streams.operator;

import io.ottla.streams.store.BuiltInStore;
import io.ottla.streams.task.TaskContext;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.utils.Bytes;
import org.apache.kafka.streams.processor.StateStore;
import org.apache.kafka.streams.processor.StateStoreContext;
import org.jspecify.annotations.Nullable;

/** The suppressed updates, in memory. Changes reach the changelog at each commit, as {@link BufferedUpdate} under the table's key. */
final class SuppressBuffer implements BuiltInStore {
    /** When so many keys have left since the last commit, the next one is due. */
    private static final int MAX_LEFT_KEYS = 10_000;

    final Map<Bytes, BufferedUpdate> held = new HashMap<>();
    final TreeSet<Bytes> byTime = new TreeSet<>(Comparator.comparingLong(
                    (Bytes key) -> Objects.requireNonNull(held.get(key)).time())
            .thenComparing(Comparator.<Bytes>naturalOrder()));
    long bytes;
    long streamTime = -1;
    private Set<Bytes> dirty = new HashSet<>();
    private @Nullable TaskContext task;
    private final String name;

    SuppressBuffer(String name) {
        this.name = name;
    }

    void put(Bytes key, @Nullable BufferedUpdate update) {
        apply(key, update);
        dirty.add(key);
    }

    /** Whether the keys that wait for the changelog outgrow the buffer. */
    boolean needsCommit() {
        return dirty.size() >= held.size() + MAX_LEFT_KEYS;
    }

    private void apply(Bytes key, @Nullable BufferedUpdate update) {
        if (held.containsKey(key)) {
            byTime.remove(key);
            bytes -= Objects.requireNonNull(held.remove(key)).size() + key.get().length;
        }
        if (update != null) {
            held.put(key, update);
            byTime.add(key);
            bytes += update.size() + key.get().length;
        }
    }

    @Override
    public void init(StateStoreContext context, StateStore root) {
        task = (TaskContext) context;
        task.opened(this);
        context.register(
                root, (key, value) -> apply(Bytes.wrap(key), value == null ? null : BufferedUpdate.decode(value)));
    }

    @Override
    public void flushCache() {
        TaskContext owner = Objects.requireNonNull(task);
        String topic = owner.changelogTopic(name);
        if (topic != null) {
            int partition = owner.taskId().partition();
            for (Bytes key : dirty) {
                BufferedUpdate update = held.get(key);
                if (update == null) {
                    owner.afterResults(() -> logDeletion(owner, topic, key));
                } else {
                    owner.send(
                            new ProducerRecord<>(
                                    topic, partition, key.get(), update.encode(), BufferedUpdate.versionHeaders()),
                            name);
                }
            }
        }
        if (dirty.size() < MAX_LEFT_KEYS) {
            dirty.clear();
        } else {
            // Clearing would keep the large table.
            dirty = new HashSet<>();
        }
    }

    /** The flush of another cache may have brought the key back. */
    private void logDeletion(TaskContext owner, String topic, Bytes key) {
        if (!held.containsKey(key)) {
            owner.send(new ProducerRecord<>(topic, owner.taskId().partition(), key.get(), null), name);
        }
    }

    @Override
    public String name() {
        return name;
    }

    @Override
    public boolean persistent() {
        return false;
    }

    @Override
    public boolean isOpen() {
        return task != null;
    }

    @Override
    public void close() {
        task = null;
        byTime.clear();
        held.clear();
    }
}
