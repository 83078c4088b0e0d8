package io.ottla.tier.simulation;

import io.ottla.tier.store.Content;
import io.ottla.tier.store.ObjectStore;
import io.ottla.tier.store.StoreException;
import io.ottla.tier.store.StoredObject;
import java.io.IOException;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.function.Consumer;

/** One process's way to the store. Other events happen inside its calls, which is how jobs overlap in one thread. */
final class FaultyStore implements ObjectStore {
    /** Whether the process sees another folder than the cluster's. */
    boolean mountIsLost;
    /** Whether the mount goes just before the next write. */
    boolean losesMount;
    /** Whether the mount was lost before the running job began. */
    boolean jobBeganWithoutMount;

    /** A key and a time. A round makes its further attempts in the same instant, so all of them fail. */
    private String failing = "";

    private final World world;
    private final Store store;
    private final StoreInvariants invariants;
    private final NodeProcess process;

    FaultyStore(Cluster cluster, NodeProcess process) {
        this.world = cluster.world;
        this.store = cluster.store;
        this.invariants = cluster.storeInvariants;
        this.process = process;
    }

    private Bucket reach() throws StoreException {
        boolean ofThisJob = jobBeganWithoutMount;
        boolean stalled = world.nowMs() < store.stalledUntilMs;
        if (process.alive && (stalled || world.chance(0.15))) {
            world.waitInside(stalled ? 1_000 : world.delayMs());
        }
        jobBeganWithoutMount = ofThisJob;
        if (!process.alive || stalled || world.fault(0.01)) {
            throw unavailable();
        }
        return mountIsLost ? store.wrong : store.bucket;
    }

    private static StoreException unavailable() {
        return new StoreException(StoreException.Kind.UNAVAILABLE, "the store does not answer");
    }

    @Override
    public void put(String key, Content content) throws IOException {
        mountIsLost |= losesMount;
        failRound(key);
        Bucket bucket = reach();
        byte[] bytes = Bucket.bytesOf(content);
        invariants.changing(key, jobBeganWithoutMount);
        invariants.putting(process, key, bytes);
        if (world.fault(0.1)) {
            store.listLate(key);
        }
        apply(() -> bucket.objects.put(key, bytes));
    }

    /** Ends some rounds between their objects. A finished piece may then be missing, as if the mount had been lost for a while. */
    private void failRound(String key) throws StoreException {
        if (key.contains("/d/") && world.fault(0.03)) {
            failing = key + world.nowMs();
            if (key.endsWith(".summary") && world.chance(0.5)) {
                store.bucket.delete(key.replace(".summary", ".0.log"));
            }
        }
        if (failing.equals(key + world.nowMs())) {
            throw unavailable();
        }
    }

    @Override
    public void delete(String key) throws IOException {
        Bucket bucket = reach();
        invariants.changing(key, jobBeganWithoutMount);
        invariants.deleting(key);
        apply(() -> {
            invariants.deleting(key);
            process.cluster.beforeDeletion.accept(key);
            bucket.delete(key);
        });
    }

    private void apply(Runnable change) throws StoreException {
        if (world.fault(0.02)) {
            store.applyLate(change);
            throw unavailable();
        }
        change.run();
        if (world.fault(0.02)) {
            throw unavailable();
        }
    }

    @Override
    public void get(String key, OutputStream target) throws IOException {
        Bucket bucket = reach();
        boolean pretends = world.breaks(BrokenRule.ANY_STORE_PASSES_FOR_THE_CLUSTERS) && key.contains("/store-");
        target.write(damaged((pretends ? store.bucket : bucket).bytes(key).clone()));
    }

    @Override
    public void get(String key, long position, long length, OutputStream target) throws IOException {
        target.write(damaged(Arrays.copyOfRange(reach().bytes(key), (int) position, (int) (position + length))));
        if (length == 1 && key.endsWith(".log")) {
            world.note(World.Event.KEPT_PIECE, key);
        }
    }

    private byte[] damaged(byte[] bytes) {
        if (!world.fault(0.04)) {
            return bytes;
        }
        int at = world.random.nextInt(bytes.length);
        bytes[at] ^= 1;
        return world.chance(0.3) ? Arrays.copyOf(bytes, at) : bytes;
    }

    @Override
    public void list(String folder, Consumer<StoredObject> visitor) throws IOException {
        List<StoredObject> found = new ArrayList<>();
        reach().list(folder, found::add);
        found.removeIf(one -> !store.isListed(one.key())
                || (world.breaks(BrokenRule.MANIFESTS_ARE_NOT_LISTED) && folder.endsWith("/m")));
        Collections.shuffle(found, world.random);
        found.forEach(visitor);
    }

    @Override
    public List<String> folders(String folder) throws IOException {
        return reach().folders(folder);
    }

    @Override
    public void close() {}
}
