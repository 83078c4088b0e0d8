package io.ottla.tier.simulation;

import io.ottla.actors.metadata.tier.ManifestName;
import io.ottla.actors.metadata.tier.TierPointer;
import io.ottla.storage.producer.AbortedTransaction;
import io.ottla.tier.format.Entry;
import io.ottla.tier.format.Keys;
import io.ottla.tier.format.Stamp;
import io.ottla.tier.read.IndexCache;
import io.ottla.tier.read.Indexes;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.apache.kafka.common.Uuid;

/** The cluster's bucket, the folder that a lost mount leaves in its place, and the requests that have yet to take effect. */
final class Store {
    /** Where the present cluster keeps its objects. */
    Keys keys = new Keys("cluster");

    final Bucket bucket = new Bucket();
    final Bucket wrong = new Bucket();
    /** Until then no request is answered. */
    long stalledUntilMs;

    private final World world;
    private final Map<String, Long> listedFromMs = new HashMap<>();
    private final Set<Runnable> late = new LinkedHashSet<>();
    private final Indexes indexes = new Indexes(bucket, new IndexCache(() -> Long.MAX_VALUE));
    private final Map<String, Set<String>> named = new HashMap<>();

    Store(World world) {
        this.world = world;
    }

    String folder(Uuid topicId) {
        return keys.topic(topicId) + "/0";
    }

    void listLate(String key) {
        listedFromMs.put(key, world.nowMs() + world.random.nextInt(4_000));
    }

    boolean isListed(String key) {
        return listedFromMs.getOrDefault(key, 0L) <= world.nowMs();
    }

    void applyLate(Runnable change) {
        late.add(change);
        world.after(world.random.nextInt(6_000), () -> {
            if (late.remove(change)) {
                change.run();
            }
        });
    }

    /** Every request has taken effect, and listings show that. */
    void settle() {
        List.copyOf(late).forEach(Runnable::run);
        late.clear();
        listedFromMs.clear();
    }

    long newestVersion(Uuid topicId) {
        return bucket.keys(Keys.manifests(folder(topicId))).stream()
                .mapToLong(key -> Stamp.of(key).orElseThrow().version())
                .max()
                .orElse(0);
    }

    /** The entries of a pointer's manifest, the oldest first. */
    List<Entry> entries(TierPointer pointer) throws IOException {
        List<Entry> entries = new ArrayList<>();
        if (pointer.manifest().isPresent()) {
            indexes.catalog(pointer.manifest().get()).visit(span -> true, entries::add);
        }
        return entries;
    }

    /** The keys that a pointer needs. A manifest is read once, so this also works after its deletion. */
    Set<String> named(TierPointer pointer) throws IOException {
        if (pointer.manifest().isEmpty()) {
            return Set.of();
        }
        ManifestName name = pointer.manifest().get();
        if (!named.containsKey(name.key())) {
            Set<String> keys = new TreeSet<>(Set.of(name.key()));
            indexes.catalog(name).manifest().pages().forEach(page -> keys.add(page.key()));
            entries(pointer).forEach(entry -> keys.addAll(entry.keys()));
            named.put(name.key(), keys);
        }
        return named.get(name.key());
    }

    List<Batch> batches(Entry entry) throws IOException {
        List<Batch> batches = new ArrayList<>();
        for (int piece = 0; piece < entry.pieces(); piece++) {
            batches.addAll(Batch.in(ByteBuffer.wrap(bucket.bytes(Keys.piece(entry.stem(), piece)))));
        }
        return batches;
    }

    List<AbortedTransaction> aborted(Entry entry) throws IOException {
        return indexes.summary(entry).aborted();
    }
}
