package io.ottla.coordinators.delivery;

import io.ottla.actors.partition.PartitionHandle;
import io.ottla.actors.time.Uptime;
import io.ottla.coordinators.delivery.state.DeliveryRules;
import io.ottla.coordinators.share.state.SharePartitionId;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/**
 * What a node remembers of one member between its requests: the partitions that it fetches from, and the share partitions that it has
 * used. A request runs inside {@link #request}. Thread-safe.
 */
public final class ShareSession {
    /** The epoch of the request that opens a session. */
    public static final int OPEN = 0;

    /** The epoch of the request that closes a session. */
    public static final int CLOSE = -1;

    /** Less than the time after which the REST proxy leaves an idle group. */
    private static final long PAUSE_MS = 3_000;

    final String principal;
    final String group;
    final String member;
    private final ShareDelivery delivery;
    private final Supplier<DeliveryRules> rules;
    private final Set<SharePartitionId> fetched = new LinkedHashSet<>();
    private final Map<SharePartitionId, SharePartitionHandle> handles = new HashMap<>();
    private @Nullable ShareFetch pending;
    private Runnable whenEnded = () -> {};
    private int epoch = OPEN;
    private int chargedEntries;
    private long fetches;
    private long fetchedAtMs = Uptime.ms();
    private boolean ended;

    ShareSession(String principal, String group, String member, ShareDelivery delivery, Supplier<DeliveryRules> rules) {
        this.principal = principal;
        this.group = group;
        this.member = member;
        this.delivery = delivery;
        this.rules = rules;
    }

    /** A share partition, and whether this session uses it for the first time. */
    public record Reached(SharePartitionHandle handle, boolean isNew) {}

    /** Runs a request if its epoch is the expected one, and otherwise returns the error. A fetch that still waits is answered first. */
    public synchronized Errors request(int requestEpoch, Runnable work) {
        if (ended) {
            return Errors.SHARE_SESSION_NOT_FOUND;
        }
        if (requestEpoch != CLOSE && requestEpoch != epoch) {
            return Errors.INVALID_SHARE_SESSION_EPOCH;
        }
        epoch = epoch == Integer.MAX_VALUE ? 1 : epoch + 1;
        finishFetch();
        try {
            work.run();
        } finally {
            if (requestEpoch == CLOSE) {
                close();
            }
        }
        return Errors.NONE;
    }

    /** Whether the principal's share of the heap has room to fetch from these partitions too. */
    public synchronized boolean hasRoomFor(Collection<SharePartitionId> added) {
        long bytes = added.stream()
                .filter(id -> !fetched.contains(id))
                .mapToLong(
                        id -> ShareMemory.ENTRY_BYTES + (delivery.partitions.has(id) ? 0 : ShareMemory.PARTITION_BYTES))
                .sum();
        return delivery.partitions.memory.admits(principal, bytes);
    }

    /** Changes the partitions that the member fetches from, and returns them. Each fetch has the next one first; acknowledgements take no turn. */
    public synchronized List<SharePartitionId> update(
            Collection<SharePartitionId> added, Collection<SharePartitionId> forgotten) {
        fetched.addAll(added);
        forgotten.forEach(fetched::remove);
        dropEnded();
        charge(ended ? 0 : fetched.size());
        List<SharePartitionId> inTurn = new ArrayList<>(fetched);
        Collections.rotate(inTurn, (int) -(fetches % Math.max(1, inTurn.size())));
        return inTurn;
    }

    /** The share partition of this replica; empty unless the replica leads and the heap has room. */
    public synchronized Optional<Reached> reach(SharePartitionId id, PartitionHandle replica) {
        SharePartitionHandle known = handles.get(id);
        if (known != null && known.lasts()) {
            return Optional.of(new Reached(known, false));
        }
        if (known != null) {
            handles.remove(id);
            known.leave(member);
        }
        Optional<SharePartitionHandle> taken = delivery.partitions.take(id, replica, principal);
        taken.ifPresent(handle -> handles.put(id, handle));
        return taken.map(handle -> new Reached(handle, true));
    }

    /** Gives back the share partitions that the member has forgotten and that have ended. */
    private void dropEnded() {
        handles.values().removeIf(handle -> {
            boolean over = !fetched.contains(handle.id) && !handle.lasts();
            if (over) {
                handle.leave(member);
            }
            return over;
        });
    }

    /** Notes a fetch, and returns whether it follows a pause. The member may then have left its group, and the group have been reset. */
    public synchronized boolean resumes() {
        long beforeMs = fetchedAtMs;
        fetchedAtMs = Uptime.ms();
        return fetchedAtMs - beforeMs > PAUSE_MS;
    }

    /** Notes the request's fetch, which the next request or the end of the session finishes. One that visits no partition takes no turn. */
    public synchronized void await(ShareFetch fetch, boolean takesTurn) {
        pending = fetch;
        if (takesTurn) {
            fetches++;
        }
    }

    /** How long the member holds what it acquires or renews now. */
    public int lockMs() {
        return rules.get().lockMs();
    }

    /** The group's settings now. */
    public DeliveryRules rules() {
        return rules.get();
    }

    /** Runs a task when the session ends, or at once if it has ended. */
    public synchronized void whenEnded(Runnable task) {
        if (ended) {
            task.run();
        } else {
            whenEnded = task;
        }
    }

    /** Ends the session, and releases whatever its member holds. */
    public synchronized void close() {
        if (ended) {
            return;
        }
        ended = true;
        finishFetch();
        handles.values().forEach(handle -> handle.leave(member));
        handles.clear();
        charge(0);
        whenEnded.run();
        delivery.forget(this);
    }

    /** Takes over what the member holds through an earlier session, and ends that one. */
    synchronized void replace(ShareSession earlier) {
        synchronized (earlier) {
            earlier.finishFetch();
            handles.putAll(earlier.handles);
            earlier.handles.clear();
            earlier.close();
        }
    }

    synchronized int partitionCount() {
        return fetched.size();
    }

    private void charge(int entries) {
        delivery.partitions.memory.add(principal, (long) ShareMemory.ENTRY_BYTES * (entries - chargedEntries));
        chargedEntries = entries;
    }

    private void finishFetch() {
        if (pending != null) {
            pending.finish();
            pending = null;
        }
    }
}
