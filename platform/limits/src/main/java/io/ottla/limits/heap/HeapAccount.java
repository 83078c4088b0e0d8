package io.ottla.limits.heap;

import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The one account of a heap (safety rule P2). It counts the held {@linkplain HeapShare shares} by {@link Holder}, and {@link Admission}
 * decides who gets more. Work and caches get what the held shares leave. Thread-safe.
 *
 * <pre>
 *   7/16 of the heap is held   logs begin to forget idle producers
 *   1/2                        the node warns
 *   5/8                        only small holders get new things
 *   11/16                      only the things of small holders grow
 *   3/4                        nobody gets new things, and only small shards load
 *   13/16                      shards are unloaded, and followers forget active producers
 *   7/8, work included         work gets less than its fractions
 * </pre>
 */
public final class HeapAccount {
    /** All nodes of a process have one heap, so they have one account. */
    public static final HeapAccount OF_PROCESS =
            new HeapAccount(Runtime.getRuntime().maxMemory());

    /** What ends every refusal. */
    public static final String REMEDY = "Delete what is unused, or raise the heap in OTTLA_HEAP_OPTS.";

    private static final long NODE_BYTES = 24 << 20;

    /** With so many holders, further prefixes count as one. Random names would otherwise have a holder each. */
    private static final int MAX_HOLDERS = 2_048;

    private static final long REFUSAL_LASTS_NANOS = 60_000_000_000L;

    private final long heapBytes;
    private final long sixteenth;
    private final Admission admission;
    private final Map<Holder, Balance> holdings = new ConcurrentHashMap<>();
    private final Map<HeapShare, AtomicLong> byShare = new EnumMap<>(HeapShare.class);
    private final Map<Tally, Consumer<Tally>> recounts = new ConcurrentHashMap<>();
    private final WorkMeters work;
    private final AtomicLong held = new AtomicLong(NODE_BYTES);
    private volatile @Nullable Refusal lastRefusal;

    /** What one holder has. */
    public record Holding(Holder holder, long bytes) {}

    /** A holder's bytes. A balance that has come back to 0 is closed for good, and leaves the map. */
    private record Balance(Holder holder, AtomicLong bytes) {

        private static final long CLOSED = Long.MIN_VALUE;

        /** Returns what it had before. */
        long add(long more) {
            return bytes.getAndUpdate(had -> had == CLOSED || had + more == 0 ? CLOSED : had + more);
        }

        long get() {
            long has = bytes.get();
            return has == CLOSED ? 0 : has;
        }
    }

    private record Refusal(String what, long atNanos) {}

    /** The account of an empty node with this heap. */
    public HeapAccount(long heapBytes) {
        this.heapBytes = heapBytes;
        this.sixteenth = heapBytes / 16;
        this.admission = new Admission(heapBytes);
        this.work = new WorkMeters(() -> 14 * sixteenth - present(), () -> limit() - present());
        for (HeapShare share : HeapShare.values()) {
            byShare.put(share, new AtomicLong(share == HeapShare.NODE ? NODE_BYTES : 0));
        }
    }

    /** The size of the heap. */
    public long heapBytes() {
        return heapBytes;
    }

    /** The meters of work and caches. */
    public WorkMeters work() {
        return work;
    }

    /** Like {@link Holder#of}, but many things share one instance. */
    public Holder holder(HeapShare share, @Nullable String principal, String thing) {
        Holder wanted = Holder.of(share, principal, thing);
        if (!holdings.containsKey(wanted) && wanted.isPrefix() && holdings.size() >= MAX_HOLDERS) {
            wanted = new Holder(share, "*");
        }
        Balance known = holdings.get(wanted);
        return known == null ? wanted : known.holder();
    }

    /** The holder has this much more; less if it is negative. Appends and commits call this, so it takes no lock. */
    public void add(Holder holder, long bytes) {
        long had = Balance.CLOSED;
        while (had == Balance.CLOSED) {
            Balance balance = holdings.get(holder);
            if (balance == null) {
                balance = holdings.computeIfAbsent(holder, first -> new Balance(first, new AtomicLong()));
            }
            had = balance.add(bytes);
            if (had == Balance.CLOSED || had + bytes == 0) {
                holdings.remove(holder, balance);
            }
        }
        counter(holder.share()).addAndGet(bytes);
        held.addAndGet(bytes);
    }

    /** Whether anybody may take this much. */
    public boolean hasRoom(long bytes) {
        return held() + bytes <= limit();
    }

    /** Whether the holder may get a new thing of this size. What adds nothing always passes. */
    public boolean admits(Holder holder, long bytes) {
        return admits(Admission.Kind.NEW, holder, bytes);
    }

    /** Whether a thing that exists may grow, as when a member joins its group. That is refused later than a new thing. */
    public boolean admitsGrowth(Holder holder, long bytes) {
        return admits(Admission.Kind.GROWTH, holder, bytes);
    }

    private boolean admits(Admission.Kind kind, Holder holder, long bytes) {
        // Appends call this, so the usual case builds no request.
        return held() + bytes <= admission.limit(kind)
                || admission.admits(
                        kind,
                        new Admission.Request(
                                holder,
                                bytes,
                                held(),
                                counter(holder.share()).get(),
                                bytesOf(holder),
                                this::presentHoldings))
                || refuse("more " + holder);
    }

    /** Whether the node may go on loading something that it has stored, of which it has counted this much so far. */
    public boolean admitsLoad(HeapShare share, String what, long loadedBytes) {
        return admission.admitsLoad(present(), counter(share).get(), loadedBytes) || refuse("to load " + what);
    }

    private boolean refuse(String what) {
        lastRefusal = new Refusal(what, System.nanoTime());
        return false;
    }

    /** Why a holder was refused, and what helps. */
    public static String refusal(Holder holder) {
        return "The node's heap is short, and has no room for more " + holder + ". " + REMEDY;
    }

    /** What the holder has. */
    public long bytesOf(Holder holder) {
        Balance known = holdings.get(holder);
        return known == null ? 0 : known.get();
    }

    /** What all held shares have, with what a failover would add. */
    public long held() {
        return held.get();
    }

    private long present() {
        return held() - counter(HeapShare.FAILOVER).get();
    }

    private AtomicLong counter(HeapShare share) {
        return Objects.requireNonNull(byShare.get(share));
    }

    /** What the held shares may have before the first refusal. */
    public long limit() {
        return admission.limit(Admission.Kind.NEW);
    }

    /** From 0 while nothing has to give way, to 1 when everything idle has to, and the node warns. */
    public double pressure() {
        return Math.max(0, Math.min(1, (double) (held() - 7 * sixteenth) / sixteenth));
    }

    /** Whether the node warns. */
    public boolean isCrowded() {
        return held() >= 8 * sixteenth;
    }

    /** Whether the node can keep what it cannot refuse. False only when it would otherwise run out of memory. */
    public boolean canKeep(Holder holder) {
        return !isOverrun() || refuse("to keep all " + holder);
    }

    /** Whether the node holds more than it would load. */
    public boolean isOverrun() {
        return present() > admission.end(Admission.Kind.LOAD);
    }

    /** What a share has now. */
    public long used(HeapShare share) {
        return share.kind() == HeapShare.Kind.HELD ? counter(share).get() : work.used(share);
    }

    /** What a share may have while the others stay as they are. */
    public long limit(HeapShare share) {
        return share.kind() == HeapShare.Kind.HELD
                ? Math.max(0, used(share) + limit() - held())
                : work.limit(share).orElse(share.of(heapBytes));
    }

    /** The users, prefixes and topics that hold most. */
    public List<Holding> largest(int count) {
        return presentHoldings()
                .sorted(Comparator.comparingLong(Holding::bytes).reversed())
                .limit(count)
                .toList();
    }

    private Stream<Holding> presentHoldings() {
        return holdings.values().stream()
                .map(balance -> new Holding(balance.holder(), balance.get()))
                .filter(holding -> holding.holder().share() != HeapShare.FAILOVER);
    }

    /** What the account has refused last, if that was within a minute. */
    public Optional<String> recentRefusal() {
        return Optional.ofNullable(lastRefusal)
                .filter(refusal -> System.nanoTime() - refusal.atNanos() < REFUSAL_LASTS_NANOS)
                .map(Refusal::what);
    }

    /** An empty tally. */
    public Tally tally() {
        return new Tally(this);
    }

    /** An empty tally that {@code recount} keeps current until it is closed. {@code recount} runs on any thread, and must not block. */
    public Tally tally(Consumer<Tally> recount) {
        Tally tally = new Tally(this);
        recounts.put(tally, recount);
        return tally;
    }

    void forget(Tally tally) {
        recounts.remove(tally);
    }

    /** Recounts the tallies, and trims the caches. A node calls this every second. */
    public void tend() {
        recounts.forEach((tally, recount) -> recount.accept(tally));
        work.trimCaches();
    }
}
