package io.ottla.tier.saved;

import io.ottla.tier.format.TierCodec;
import io.ottla.tier.store.Content;
import io.ottla.tier.store.ObjectStore;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** Writes one saved state, and holds one part of it in memory. For one thread. */
public final class StateWriter {
    private static final int PART_CHARS = 1 << 20;
    private static final int ENTRY_CHARS = 64;

    private final ObjectStore store;
    private final String folder;
    private final List<StateIndex.Part> written = new ArrayList<>();
    private StatePart open = empty();
    private StateIndex.Kind kind = StateIndex.Kind.GROUPS;
    private long chars;

    StateWriter(ObjectStore store, String folder) {
        this.store = store;
        this.folder = folder;
    }

    private static StatePart empty() {
        return new StatePart(
                new ArrayList<>(),
                new ArrayList<>(),
                new ArrayList<>(),
                new ArrayList<>(),
                new ArrayList<>(),
                new ArrayList<>(),
                new ArrayList<>(),
                new ArrayList<>());
    }

    /** Adds a group. */
    public void add(StatePart.Group group) throws IOException {
        long size = group.offsets().stream()
                .mapToLong(one -> (long) ENTRY_CHARS
                        + one.topic().length()
                        + one.metadata().length())
                .sum();
        roomFor(StateIndex.Kind.GROUPS, group.name().length() + size).groups().add(group);
    }

    /** Adds the registry's next record. */
    public void add(StatePart.SchemaRecord schema) throws IOException {
        long size = (long) schema.key().length() + schema.value().orElse("").length();
        roomFor(StateIndex.Kind.SCHEMAS, size).schemas().add(schema);
    }

    /** Adds the quotas of an entity. */
    public void add(StatePart.Quota quota) throws IOException {
        roomFor(StateIndex.Kind.QUOTAS, quota.toString().length()).quotas().add(quota);
    }

    /** Adds an ACL. */
    public void add(StatePart.Acl acl) throws IOException {
        roomFor(StateIndex.Kind.ACLS, acl.toString().length()).acls().add(acl);
    }

    /** Adds a tiered topic. */
    public void add(StatePart.Tiered topic) throws IOException {
        roomFor(StateIndex.Kind.UNTIERED_TOPICS, topic.toString().length())
                .tieredTopics()
                .add(topic);
    }

    /** Adds what only a backup has. */
    public void add(StatePart.Backup backup) throws IOException {
        roomFor(StateIndex.Kind.UNTIERED_TOPICS, 0).backup().add(backup);
    }

    /** Adds a topic whose records are not in the store. */
    public void add(StatePart.Untiered topic) throws IOException {
        roomFor(StateIndex.Kind.UNTIERED_TOPICS, topic.name().length())
                .untieredTopics()
                .add(topic.name());
        addEnds(topic);
    }

    /** Adds only where the logs of a topic end. */
    public void addEnds(StatePart.Untiered topic) throws IOException {
        roomFor(StateIndex.Kind.UNTIERED_TOPICS, topic.toString().length())
                .untieredEnds()
                .add(topic);
    }

    private StatePart roomFor(StateIndex.Kind wanted, long size) throws IOException {
        if (wanted != kind || chars + size > PART_CHARS) {
            flush();
        }
        kind = wanted;
        chars += ENTRY_CHARS + size;
        return open;
    }

    private void flush() throws IOException {
        if (chars > 0) {
            byte[] bytes = TierCodec.encode(open);
            String key = folder + "/" + written.size();
            store.put(key, Content.of(bytes));
            written.add(new StateIndex.Part(kind, key, TierCodec.checksum(bytes)));
            open = empty();
            chars = 0;
        }
    }

    void finish(long savedMs) throws IOException {
        flush();
        store.put(folder + SavedStates.INDEX, Content.of(TierCodec.encode(new StateIndex(savedMs, written))));
    }
}
