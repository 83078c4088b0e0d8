package io.ottla.actors.relay;

import io.ottla.actors.partition.readers.ViewListener;
import io.ottla.actors.relay.state.RelayTimes;
import io.ottla.actors.relay.state.Route;
import io.ottla.actors.relay.state.Trail;
import io.ottla.actors.reply.WakeUps;
import io.ottla.storage.LogView;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Puts the new records of this node's leaders into objects, and tells followers where they are. It rests while no follower asks. Any thread. */
final class Uploads {
    private final RelayHost host;
    private final Leftovers leftovers;
    private final Consumer<String> failed;

    /** At most one for each leader. Those that have waited longest for an object come first. */
    private final Map<LedLog, Feed> feeds = new LinkedHashMap<>();

    private boolean ticking;
    private long tickedMs;
    private long begunMs = Long.MIN_VALUE / 2;
    private boolean reading;
    private int underWay;

    /** The trail of a log in one epoch and between two truncations, and the followers that wait for it. */
    private static final class Feed {
        final LedLog leader;
        final int epoch;
        final long truncations;
        final Trail trail;
        final Set<ViewListener> waiting = new LinkedHashSet<>();
        long askedMs;

        Feed(LedLog leader, int epoch, LogView log, long offset) {
            this.leader = leader;
            this.epoch = epoch;
            this.truncations = log.truncations();
            this.trail = new Trail(offset);
        }

        boolean isOf(int leaderEpoch, LogView log) {
            return epoch == leaderEpoch && truncations == log.truncations();
        }

        @Nullable
        LogView log() {
            LogView log = leader.logAsLeaderOf(epoch);
            return log != null && isOf(epoch, log) ? log : null;
        }

        void wake() {
            waiting.forEach(ViewListener::changed);
            waiting.clear();
        }
    }

    private record Due(Feed feed, LogView log, long offset) {}

    private record Packed(Feed feed, Parcel.Part part) {}

    /** {@code failed} is told why the store cannot be used. */
    Uploads(RelayHost host, Leftovers leftovers, Consumer<String> failed) {
        this.host = host;
        this.leftovers = leftovers;
        this.failed = failed;
    }

    synchronized Route route(LedLog leader, int epoch, LogView log, long offset, int maxBytes, ViewListener follower) {
        Feed feed = feeds.get(leader);
        if (feed == null || !feed.isOf(epoch, log)) {
            if (feed != null) {
                feed.wake();
            }
            feed = new Feed(leader, epoch, log, offset);
            feeds.put(leader, feed);
        }
        feed.askedMs = host.uptimeMs();
        Route route = feed.trail.route(offset, maxBytes);
        if (route instanceof Route.Wait) {
            feed.waiting.add(follower);
        }
        if (!ticking) {
            ticking = true;
            tickedMs = host.uptimeMs();
            host.after(0, this::tick);
        }
        return route;
    }

    synchronized long storedEnd(LedLog leader, int epoch, LogView log) {
        Feed feed = feeds.get(leader);
        return feed != null && feed.isOf(epoch, log) ? feed.trail.storedEnd() : log.logEndOffset();
    }

    /** Whether no read of a log is under way, and hung uploads hold half of the memory at most. */
    synchronized boolean hasRoom() {
        return !reading && underWay <= host.objectsAtOnce() / 2;
    }

    /** Forgets all trails, and has their followers ask again. */
    void drop() {
        change(() -> {
            feeds.values().forEach(Feed::wake);
            feeds.clear();
        });
    }

    /** Followers wake after the whole change, so that one response has all their pointers into an object. */
    private void change(Runnable change) {
        WakeUps.after(() -> {
            synchronized (this) {
                change.run();
            }
        });
    }

    private void tick() {
        List<String> faults = new ArrayList<>(1);
        change(() -> {
            RelayTimes times = host.times();
            long nowMs = host.uptimeMs();
            // A pause of this process says nothing about the store.
            boolean paused = nowMs - tickedMs > times.patienceMs() / 2;
            tickedMs = nowMs;
            long lateMs = 0;
            long dueBytes = 0;
            for (Iterator<Feed> all = feeds.values().iterator(); all.hasNext(); ) {
                Feed feed = all.next();
                LogView log = feed.log();
                if (log == null || paused || (feed.waiting.isEmpty() && nowMs - feed.askedMs > times.usefulMs())) {
                    feed.wake();
                    all.remove();
                    continue;
                }
                if (feed.trail.trim(log.highWatermark(), nowMs - times.usefulMs())) {
                    feed.wake();
                }
                lateMs = Math.max(lateMs, feed.trail.lateMs(log.logEndOffset(), nowMs));
                dueBytes +=
                        feed.trail.cursor() < log.logEndOffset() ? 1 + log.estimateBytesFrom(feed.trail.cursor()) : 0;
            }
            if (lateMs > times.patienceMs()) {
                faults.add(
                        (reading ? "new records were not read from the disk" : "new records have not reached the store")
                                + " within " + times.patienceMs() + " ms");
            } else if (dueBytes >= host.objectBytes() || (dueBytes > 0 && nowMs - begunMs >= times.intervalMs())) {
                begin(nowMs);
            }
            ticking = !feeds.isEmpty();
            if (ticking) {
                host.after(times.tickMs(), this::tick);
            }
        });
        faults.forEach(failed);
    }

    private void begin(long nowMs) {
        if (reading || underWay >= host.objectsAtOnce()) {
            return;
        }
        List<Due> due = new ArrayList<>();
        for (Feed feed : feeds.values()) {
            LogView log = feed.log();
            if (log != null && feed.trail.cursor() < log.logEndOffset()) {
                due.add(new Due(feed, log, feed.trail.cursor()));
            }
        }
        reading = true;
        underWay++;
        begunMs = nowMs;
        host.runBlocking(() -> read(due));
    }

    private void read(List<Due> due) {
        Parcel parcel = new Parcel(leftovers.nextName(), host.store(), host.objectBytes());
        try {
            List<Packed> packed = pack(parcel, due);
            host.runBlocking(() -> upload(parcel, packed));
        } catch (RuntimeException | OutOfMemoryError failure) {
            failed.accept(Relay.reasonOf(failure));
            change(() -> underWay--);
        }
    }

    private void upload(Parcel parcel, List<Packed> packed) {
        try {
            if (!packed.isEmpty()) {
                leftovers.put(parcel.name(), parcel.parts());
                change(() -> packed.forEach(one -> {
                    one.feed().trail.stored(one.part().first(), one.part().pointer());
                    one.feed().wake();
                }));
            }
        } catch (IOException | RuntimeException | OutOfMemoryError failure) {
            failed.accept(Relay.reasonOf(failure));
        } finally {
            change(() -> underWay--);
        }
    }

    private List<Packed> pack(Parcel parcel, List<Due> due) {
        List<Packed> packed = new ArrayList<>();
        List<Due> unreadable = new ArrayList<>();
        try {
            for (Due one : due) {
                for (long offset = one.offset(); offset < one.log().logEndOffset() && !parcel.isFull(); ) {
                    Optional<Parcel.Part> part = parcel.add(one.log(), offset);
                    part.ifPresentOrElse(found -> packed.add(new Packed(one.feed(), found)), () -> unreadable.add(one));
                    offset = part.map(Parcel.Part::next).orElse(Long.MAX_VALUE);
                }
            }
            return packed;
        } finally {
            change(() -> packed(packed, unreadable));
        }
    }

    private void packed(List<Packed> packed, List<Due> unreadable) {
        reading = false;
        for (Packed one : packed) {
            Feed feed = one.feed();
            feed.trail.collected(one.part().first(), one.part().next(), host.uptimeMs());
            if (feeds.remove(feed.leader, feed)) {
                feeds.put(feed.leader, feed);
            }
        }
        for (Due one : unreadable) {
            one.feed().trail.skipTo(one.log().logEndOffset());
            one.feed().wake();
        }
    }
}
