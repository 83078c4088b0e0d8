package io.ottla.tier.saved;

import io.ottla.tier.format.Keys;
import io.ottla.tier.format.TierCodec;
import io.ottla.tier.store.Content;
import io.ottla.tier.store.ObjectStore;
import io.ottla.tier.store.StoreException;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The saved states of one cluster id. A cluster writes and deletes only below its own store id, so a new cluster that was given an old
 * one's id leaves that one's states alone. No clock decides their order.
 *
 * <pre>
 * CLUSTER/state/STORE_ID/NUMBER-RANDOM/N        a {@link StatePart}
 * CLUSTER/state/STORE_ID/NUMBER-RANDOM/index    the {@link StateIndex}
 * CLUSTER/state/STORE_ID/NUMBER-RANDOM/kept     empty; the state has something that its cluster has forgotten
 * </pre>
 */
public record SavedStates(ObjectStore store, Keys keys) {
    static final String INDEX = "/index";
    private static final String KEPT = "/kept";
    private static final int NEWEST = 3;

    /** How many states are kept after the newest one whose records are all stored. Each becomes that state in turn. */
    private static final int AWAITING_RECORDS = 12;

    private static final Pattern KEY = Pattern.compile("(.*/state/([^/]+)/(\\d{18})-[0-9a-f]+)/(index|kept|\\d+)");

    /** Gives a writer the state's entries. */
    public interface Source {
        /** Writes all entries, or throws. */
        void fill(StateWriter writer) throws IOException;

        /** Whether an earlier state has something that the cluster has forgotten. It is asked after {@link #fill}. */
        default boolean lacksPartOf(StateIndex earlier) throws IOException {
            return false;
        }

        /** Whether the store has all records that the logs had at an earlier state. A restore takes its offsets from the newest such state. */
        default boolean isStored(StateIndex earlier) throws IOException {
            return true;
        }

        /** Whether an earlier state had records that the logs have lost since. A restore in place takes its offsets. It is asked after {@link #fill}. */
        default boolean isAhead(StateIndex earlier) throws IOException {
            return false;
        }

        /** How many more states a restore may need, before the newest one whose records are all stored. */
        default int spareStates() {
            return 0;
        }
    }

    /** Takes the parts of a state. */
    public interface Visitor {
        /** Takes the next part. */
        void visit(StatePart part) throws IOException;
    }

    private record Folder(String name, String storeId, long number) {}

    /** The objects of each state, the greatest number first. */
    private NavigableMap<Folder, List<String>> list() throws IOException {
        NavigableMap<Folder, List<String>> folders = new TreeMap<>(Comparator.comparingLong(Folder::number)
                .thenComparing(Folder::name)
                .reversed());
        store.list(keys.clusterId() + "/state", object -> {
            Matcher key = KEY.matcher(object.key());
            if (key.matches()) {
                folders.computeIfAbsent(
                                new Folder(key.group(1), key.group(2), Long.parseLong(key.group(3))),
                                _ -> new ArrayList<>())
                        .add(object.key());
            }
        });
        return folders;
    }

    private NavigableMap<Folder, List<String>> list(String storeId) throws IOException {
        NavigableMap<Folder, List<String>> own = list();
        own.keySet().removeIf(folder -> !folder.storeId().equals(storeId));
        return own;
    }

    /**
     * Writes a state. It first deletes what failed attempts have left, and afterwards all but the newest few states, and those whose offsets a restore may need. A state that
     * has something which the cluster has forgotten stays (safety rule R12).
     *
     * @return whether there is such a state
     */
    public boolean save(String storeId, long nowMs, Source source) throws IOException {
        NavigableMap<Folder, List<String>> own = list(storeId);
        long number = own.isEmpty() ? 1 : own.firstKey().number() + 1;
        List<Folder> whole = new ArrayList<>();
        for (Map.Entry<Folder, List<String>> state : own.entrySet()) {
            if (state.getValue().contains(state.getKey().name() + INDEX)) {
                whole.add(state.getKey());
            } else if (state.getKey().number() < number - 1) {
                // Another broker may still be writing the newest.
                delete(state.getKey(), state.getValue());
            }
        }
        StateWriter writer = new StateWriter(
                store,
                String.format(
                        Locale.ROOT,
                        "%s/state/%s/%018d-%x",
                        keys.clusterId(),
                        storeId,
                        number,
                        ThreadLocalRandom.current().nextLong()));
        source.fill(writer);
        Set<Folder> kept = keep(own, whole, source);
        writer.finish(nowMs);
        List<Folder> forOffsets = forOffsets(whole, source);
        for (Folder old : whole.stream().skip(NEWEST - 1).toList()) {
            if (!kept.contains(old) && !forOffsets.contains(old) && !isAhead(old, source)) {
                delete(old, own.getOrDefault(old, List.of()));
            }
        }
        return !kept.isEmpty();
    }

    private boolean isAhead(Folder folder, Source source) throws IOException {
        try {
            return source.isAhead(index(folder));
        } catch (StoreException failure) {
            failure.rethrowUnlessOfObject();
            return false;
        }
    }

    /** The states of the cluster that has this store id, newest first. Their parts are not read. */
    List<StateIndex> indexes(String storeId) throws IOException {
        List<StateIndex> found = new ArrayList<>();
        for (Map.Entry<Folder, List<String>> state : list(storeId).entrySet()) {
            if (state.getValue().contains(state.getKey().name() + INDEX)) {
                found.add(index(state.getKey()));
            }
        }
        return found;
    }

    /** The newest state whose records are all stored, or else the oldest, and some that follow it (safety rule D3). */
    private List<Folder> forOffsets(List<Folder> newestFirst, Source source) throws IOException {
        int end = 0;
        for (boolean stored = false; !stored && end < newestFirst.size(); end++) {
            try {
                stored = source.isStored(index(newestFirst.get(end)));
            } catch (StoreException failure) {
                failure.rethrowUnlessOfObject();
            }
        }
        return newestFirst.subList(
                Math.max(0, end - 1 - AWAITING_RECORDS), Math.min(newestFirst.size(), end + source.spareStates()));
    }

    /** The states that are whole, newest first, without those of the cluster that has this store id. */
    public List<StateIndex> allExcept(String storeId) throws IOException {
        List<StateIndex> found = new ArrayList<>();
        for (Map.Entry<Folder, List<String>> state : list().entrySet()) {
            if (!state.getKey().storeId().equals(storeId)) {
                whole(state.getKey(), state.getValue(), note -> {}).ifPresent(found::add);
            }
        }
        return found;
    }

    /**
     * Marks and returns the states that have something which the cluster has forgotten. Of the unmarked states, only the newest is
     * compared. What only an older one has, the cluster has deleted and may have compacted.
     */
    private Set<Folder> keep(Map<Folder, List<String>> own, List<Folder> whole, Source source) throws IOException {
        Set<Folder> kept = new HashSet<>();
        boolean compared = false;
        for (Folder folder : whole) {
            String mark = folder.name() + KEPT;
            boolean marked = own.getOrDefault(folder, List.of()).contains(mark);
            try {
                if ((marked || !compared) && source.lacksPartOf(index(folder))) {
                    kept.add(folder);
                    if (!marked) {
                        store.put(mark, Content.of(new byte[0]));
                    }
                } else if (marked) {
                    store.delete(mark);
                }
                compared = true;
            } catch (StoreException failure) {
                failure.rethrowUnlessOfObject();
            }
        }
        return kept;
    }

    /** The states that may have something which the cluster has forgotten, the newest first. */
    public List<StateIndex> keptAndNewest(String storeId) throws IOException {
        List<StateIndex> found = new ArrayList<>();
        for (Map.Entry<Folder, List<String>> state : list(storeId).entrySet()) {
            if (found.isEmpty() || state.getValue().contains(state.getKey().name() + KEPT)) {
                whole(state.getKey(), state.getValue(), note -> {}).ifPresent(found::add);
            }
        }
        return found;
    }

    /** Deletes the states that were kept, because an operator gives up what only they have. */
    public void release(String storeId) throws IOException {
        for (Map.Entry<Folder, List<String>> state : list(storeId).entrySet()) {
            if (state.getValue().contains(state.getKey().name() + KEPT)) {
                delete(state.getKey(), state.getValue());
            }
        }
    }

    private void delete(Folder folder, List<String> objects) throws IOException {
        store.delete(folder.name() + INDEX);
        for (String key : objects) {
            if (!key.endsWith(INDEX)) {
                store.delete(key);
            }
        }
    }

    /** The newest state whose objects are all there and undamaged. {@code notes} gets what is passed over. */
    public Optional<StateIndex> newest(Consumer<String> notes) throws IOException {
        return newestExcept("", notes);
    }

    /** The newest complete and undamaged state, leaving out the states of the cluster that has this store id. */
    public Optional<StateIndex> newestExcept(String storeId, Consumer<String> notes) throws IOException {
        NavigableMap<Folder, List<String>> states = list();
        states.keySet().removeIf(folder -> folder.storeId().equals(storeId));
        if (states.keySet().stream().map(Folder::storeId).distinct().count() > 1) {
            notes.accept("several clusters with this id have saved states; the one that has saved most often counts");
        }
        return newest(states, notes);
    }

    /** The newest complete and undamaged state of the cluster that has this store id. */
    public Optional<StateIndex> newestOf(String storeId, Consumer<String> notes) throws IOException {
        return newest(list(storeId), notes);
    }

    private Optional<StateIndex> newest(NavigableMap<Folder, List<String>> states, Consumer<String> notes)
            throws IOException {
        for (Map.Entry<Folder, List<String>> state : states.entrySet()) {
            Optional<StateIndex> index = whole(state.getKey(), state.getValue(), notes);
            if (index.isPresent()) {
                return index;
            }
        }
        return Optional.empty();
    }

    private Optional<StateIndex> whole(Folder folder, List<String> objects, Consumer<String> notes) throws IOException {
        try {
            if (objects.contains(folder.name() + INDEX)) {
                StateIndex index = index(folder);
                for (StateIndex.Kind kind : StateIndex.Kind.values()) {
                    visit(index, kind, part -> {});
                }
                return Optional.of(index);
            }
        } catch (StoreException failure) {
            failure.rethrowUnlessOfObject();
            notes.accept("a saved state is passed over: " + failure.getMessage());
        }
        return Optional.empty();
    }

    private StateIndex index(Folder folder) throws IOException {
        return read(folder.name() + INDEX, OptionalInt.empty(), StateIndex.class);
    }

    /** The tiered topics of a state, by their folders. A state that 0.2.0 saved names none. */
    public Map<String, StatePart.Tiered> tieredTopics(Optional<StateIndex> index) throws IOException {
        Map<String, StatePart.Tiered> topics = new TreeMap<>();
        if (index.isPresent()) {
            visit(
                    index.get(),
                    StateIndex.Kind.UNTIERED_TOPICS,
                    part -> part.tieredTopics().forEach(one -> topics.put(keys.topic(one.id()), one)));
        }
        return topics;
    }

    /** The part of a state that only a cluster with a backup saves. */
    public Optional<StatePart.Backup> backup(Optional<StateIndex> index) throws IOException {
        List<StatePart.Backup> found = new ArrayList<>();
        if (index.isPresent()) {
            visit(index.get(), StateIndex.Kind.UNTIERED_TOPICS, part -> found.addAll(part.backup()));
        }
        return found.stream().findFirst();
    }

    /** Reads the parts of one kind, in their order. */
    public void visit(StateIndex index, StateIndex.Kind kind, Visitor visitor) throws IOException {
        for (StateIndex.Part part : index.parts()) {
            if (part.kind() == kind) {
                visitor.visit(read(part.key(), OptionalInt.of(part.checksum()), StatePart.class));
            }
        }
    }

    private <T extends Record> T read(String key, OptionalInt checksum, Class<T> type) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        store.get(key, bytes);
        return TierCodec.decode(key, bytes.toByteArray(), checksum, type);
    }
}
