package io.ottla.limits.clients;

import io.ottla.limits.clients.ClientLoad.Counts;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Counts the load of each client of a node. At most {@link #MAX_ROWS} have a row, and the others share one for each port. While some must
 * share, the lightest rows make way, so a heavy client gets one however many light ones there are. Thread-safe.
 */
public final class ClientLoads {
    /** The most clients with a row of their own. */
    public static final int MAX_ROWS = 500;

    private static final long STEP_NANOS = TimeUnit.SECONDS.toNanos(10);
    private static final long SPAN_NANOS = TimeUnit.SECONDS.toNanos(60);
    private static final long IDLE_NANOS = TimeUnit.MINUTES.toNanos(15);
    private static final int MAKING_WAY = MAX_ROWS / 10;

    private final LongSupplier nanos;
    private final Map<ClientKey, Row> rows = new ConcurrentHashMap<>();
    private final Map<String, Row> others = new ConcurrentHashMap<>();
    private final ClientPushes pushed;
    private volatile long stepAtNanos;
    private volatile boolean crowded;

    /** No client yet. */
    public ClientLoads(LongSupplier nanos) {
        this.nanos = nanos;
        this.stepAtNanos = nanos.getAsLong() + STEP_NANOS;
        this.pushed = new ClientPushes(nanos);
    }

    /** The metrics that the clients have pushed. */
    public ClientPushes pushed() {
        return pushed;
    }

    /** The meter of one connection. */
    public Meter meter(ClientKey key, String address, String software) {
        return new Meter(key, address, ClientKey.shown(software));
    }

    /** Counts a delay that a quota has put on a user of the HTTP port, for that user's heaviest client. */
    public void throttledOverHttp(String principal, long delayMs) {
        String user = ClientKey.of(ClientKey.HTTP, principal, "").user();
        rows.values().stream()
                .filter(row ->
                        row.key.port().equals(ClientKey.HTTP) && row.key.user().equals(user))
                .max(Comparator.comparingDouble(
                        row -> row.load(nanos.getAsLong()).perSecond().weight()))
                .orElseGet(() -> othersOf(ClientKey.HTTP))
                .throttledMs
                .add(delayMs);
    }

    /** All rows, the heaviest first. */
    public List<ClientLoad> all() {
        long nowNanos = nanos.getAsLong();
        stepIfDue(nowNanos);
        return Stream.concat(rows.values().stream(), others.values().stream())
                .map(row -> row.load(nowNanos))
                .sorted(ClientLoad.ORDER)
                .toList();
    }

    private Row othersOf(String port) {
        return others.computeIfAbsent(
                port, _ -> new Row(new ClientKey(port, ClientKey.OTHERS, ClientKey.OTHERS), nanos.getAsLong()));
    }

    private @Nullable Row admit(ClientKey key) {
        Row known = rows.get(key);
        if (known != null) {
            return known;
        } else if (rows.size() >= MAX_ROWS || key.user().equals(ClientKey.OTHERS)) {
            crowded = true;
            return null;
        }
        synchronized (this) {
            return rows.size() < MAX_ROWS ? rows.computeIfAbsent(key, _ -> new Row(key, nanos.getAsLong())) : null;
        }
    }

    private void stepIfDue(long nowNanos) {
        if (nowNanos - stepAtNanos >= 0) {
            step(nowNanos);
        }
    }

    private synchronized void step(long nowNanos) {
        if (nowNanos - stepAtNanos < 0) {
            return;
        }
        stepAtNanos = nowNanos + STEP_NANOS;
        others.values().forEach(row -> row.note(nowNanos));
        rows.values().forEach(row -> row.note(nowNanos));
        List<ClientLoad> leaving = rows.values().stream()
                .filter(row -> crowded || nowNanos - row.activeAtNanos > IDLE_NANOS)
                .map(row -> row.load(nowNanos))
                .sorted(ClientLoad.ORDER.reversed())
                .limit(crowded ? MAKING_WAY : MAX_ROWS)
                .toList();
        leaving.forEach(load -> Objects.requireNonNull(rows.remove(load.key())).removed = true);
        crowded = false;
    }

    /** Counts the requests of one client on one connection. */
    public final class Meter {
        private final ClientKey key;
        private final String address;
        private final String software;
        private volatile @Nullable Row own;

        private Meter(ClientKey key, String address, String software) {
            this.key = key;
            this.address = address;
            this.software = software;
        }

        /** Counts an answered request. */
        public void answered(long bytesIn, long bytesOut, boolean failed, long nowNanos) {
            stepIfDue(nowNanos);
            Row row = row();
            row.requests.increment();
            row.bytesIn.add(bytesIn);
            row.bytesOut.add(bytesOut);
            if (failed) {
                row.errors.increment();
            }
        }

        /** Counts bytes outside of an answer, as of a stream. */
        public void moved(long bytesIn, long bytesOut) {
            stepIfDue(nanos.getAsLong());
            Row row = row();
            row.bytesIn.add(bytesIn);
            row.bytesOut.add(bytesOut);
        }

        /** Counts a quota's delay. */
        public void throttled(long delayMs) {
            row().throttledMs.add(delayMs);
        }

        private Row row() {
            Row row = own;
            if (row == null || row.removed) {
                row = admit(key);
                own = row;
                if (row == null) {
                    return othersOf(key.port());
                }
                row.seen(address, software);
            }
            return row;
        }
    }

    private static final class Row {
        final ClientKey key;
        final LongAdder requests = new LongAdder();
        final LongAdder bytesIn = new LongAdder();
        final LongAdder bytesOut = new LongAdder();
        final LongAdder errors = new LongAdder();
        final LongAdder throttledMs = new LongAdder();
        volatile boolean removed;
        volatile long activeAtNanos;
        private final Deque<Reading> readings = new ArrayDeque<>();
        private List<String> addresses = List.of();
        private List<String> software = List.of();

        private record Reading(long nanos, Counts counts) {}

        Row(ClientKey key, long nowNanos) {
            this.key = key;
            this.activeAtNanos = nowNanos;
            readings.add(new Reading(nowNanos, Counts.NONE));
        }

        synchronized void seen(String address, String library) {
            addresses = ClientLoad.both(List.of(address), addresses);
            software = library.isEmpty() ? software : ClientLoad.both(List.of(library), software);
        }

        private Counts counts() {
            return new Counts(
                    requests.doubleValue(),
                    bytesIn.doubleValue(),
                    bytesOut.doubleValue(),
                    errors.doubleValue(),
                    throttledMs.doubleValue());
        }

        synchronized void note(long nowNanos) {
            Counts now = counts();
            if (!now.equals(readings.getLast().counts())) {
                activeAtNanos = readings.getLast().nanos();
            }
            readings.removeIf(reading -> nowNanos - reading.nanos() > SPAN_NANOS);
            readings.add(new Reading(nowNanos, now));
        }

        synchronized ClientLoad load(long nowNanos) {
            Counts now = counts();
            Reading oldest = readings.getFirst();
            double perSecond = 1e9 / Math.max(STEP_NANOS, nowNanos - oldest.nanos());
            return new ClientLoad(
                    key, addresses, software, now, Counts.NONE.plus(now.plus(oldest.counts(), -1), perSecond));
        }
    }
}
