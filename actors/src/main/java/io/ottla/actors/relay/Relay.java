package io.ottla.actors.relay;

import io.ottla.actors.partition.readers.ViewListener;
import io.ottla.actors.relay.state.Fallback;
import io.ottla.actors.relay.state.Pointer;
import io.ottla.actors.relay.state.Route;
import io.ottla.storage.LogView;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Replication through the store on one node, for its leaders and its followers. The logs stay whole, so whatever the store does, a follower
 * can fetch the same records from its leader (safety rule R15). No method blocks. Any thread.
 */
public final class Relay {
    private static final Logger LOG = LoggerFactory.getLogger(Relay.class);
    private static final int PROBE_BYTES = 64 * 1024;

    private final RelayHost host;
    private final Requests requests;
    private final Fallback fallback = new Fallback();
    private final Leftovers leftovers;
    private final Uploads uploads;
    private final Downloads downloads;
    private volatile boolean usable = true;

    /** The batches of one partition. {@code release} must run once, when they are of no use any more. */
    public record Loaded(ByteBuffer batches, Runnable release) {}

    /** The figures since the start. */
    public record Figures(Map<String, Long> requests, long fallbacks, boolean fallsBack) {}

    /** {@code process} is a random number, with which the names of its objects begin. */
    public Relay(RelayHost host, long process) {
        this.host = host;
        this.requests = new Requests(host, this::fallBack);
        this.leftovers = new Leftovers(host, requests, process, this::fallBack);
        this.uploads = new Uploads(host, leftovers, this::fallBack);
        this.downloads = new Downloads(host, requests, this::fallBack);
    }

    /** Looks soon for objects that an earlier process has left behind. */
    public void start() {
        leftovers.sweepLater();
    }

    /** False during a fallback. The node's followers then ask their leaders for the records. */
    public boolean isUsable() {
        return usable;
    }

    /** How many bytes the pointers of one response should name at most. */
    public int windowBytes() {
        return 2 * host.objectBytes();
    }

    /**
     * The route for a follower in sync whose log agrees with this one, and ends before it.
     *
     * @param follower is told when it should ask again after {@link Route#WAIT}
     */
    public Route route(LedLog leader, int leaderEpoch, LogView log, long offset, int maxBytes, ViewListener follower) {
        Route direct = new Route.Direct(log.logEndOffset());
        Route route = usable ? uploads.route(leader, leaderEpoch, log, offset, maxBytes, follower) : direct;
        // A fallback that has begun meanwhile may not have seen this follower.
        return usable ? route : direct;
    }

    /** The log end as far as a follower can have it by the store. A follower that gets there has caught up. */
    public long reachableEnd(LedLog leader, int leaderEpoch, LogView log) {
        return Math.min(log.logEndOffset(), uploads.storedEnd(leader, leaderEpoch, log));
    }

    /** Loads the batches of several partitions. The stage ends within the patience. After a failure, the followers ask again. */
    public CompletableFuture<List<Loaded>> load(List<List<Pointer>> pointers) {
        leftovers.sweepLater();
        return downloads.load(pointers);
    }

    /** Why topics that should go through the store do not. */
    public Optional<Fallback.Cause> trouble() {
        Optional<Fallback.Cause> cause;
        synchronized (this) {
            cause = fallback.cause();
        }
        return cause.filter(_ -> host.isWanted());
    }

    /** Why the objects that crashed nodes have left behind are not deleted. */
    public Optional<Fallback.Cause> sweepTrouble() {
        return leftovers.trouble().filter(_ -> host.isWanted());
    }

    public Figures figures() {
        boolean fallsBack = trouble().isPresent();
        synchronized (this) {
            return new Figures(requests.byOperation(), fallback.count(), fallsBack);
        }
    }

    static String reasonOf(Throwable failure) {
        return failure instanceof IOException ? String.valueOf(failure.getMessage()) : failure.toString();
    }

    private void fallBack(String reason) {
        if (usable && host.isWanted()) {
            synchronized (this) {
                fallback.begin(reason, host.uptimeMs(), host.times()).ifPresent(pauseMs -> {
                    LOG.warn("replicating directly instead of through the store, because {}", reason);
                    probeAfter(pauseMs);
                });
                usable = false;
            }
        }
        uploads.drop();
    }

    private void probeAfter(long pauseMs) {
        host.after(
                pauseMs,
                () -> host.runBlocking(() -> {
                    Optional<String> fault = host.isWanted() ? probe() : Optional.empty();
                    synchronized (this) {
                        fault.ifPresentOrElse(reason -> probeAfter(fallback.goOn(reason, host.times())), () -> {
                            LOG.info("replicating through the store again");
                            fallback.end(host.uptimeMs());
                        });
                        usable = fault.isEmpty();
                    }
                }));
    }

    /** Takes some bytes the way of records. Returns what is wrong. */
    private Optional<String> probe() {
        if (!uploads.hasRoom() || !downloads.hasRoom()) {
            return Optional.of("earlier requests to the store or to a disk have not ended");
        }
        Pointer.ObjectName name = leftovers.nextName();
        byte[] sent = new byte[PROBE_BYTES];
        new SplittableRandom(name.number()).nextBytes(sent);
        long begunMs = host.uptimeMs();
        try {
            leftovers.put(name.text(), List.of(sent));

            boolean same = Arrays.equals(sent, requests.get(name.text(), 0, sent.length));
            long tookMs = host.uptimeMs() - begunMs;
            requests.delete(List.of(name.text()));
            if (!same) {
                return Optional.of("the store returns other bytes than it was given");
            }
            return Optional.of("the store has taken " + tookMs + " ms for a write and a read")
                    .filter(_ -> tookMs > host.times().slowMs());
        } catch (IOException | RuntimeException failure) {
            return Optional.of(reasonOf(failure));
        }
    }
}
