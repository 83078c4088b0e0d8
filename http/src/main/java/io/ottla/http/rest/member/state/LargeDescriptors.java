package io.ottla.http.rest.member.state;

import io.ottla.limits.fairness.Shares;
import io.ottla.limits.heap.HeapAccount;
import io.ottla.limits.heap.HeapShare;
import java.util.HashMap;
import java.util.Map;

/**
 * Bounds the large descriptors of the cluster's members together, because every node holds all of them (safety rule X1). Their creators
 * have {@link Shares}. The number of members bounds the small ones. Not thread-safe.
 */
public final class LargeDescriptors {
    private static final int SMALL_BYTES = 2 << 10;

    private final Shares shares;
    private final Map<MemberId, Stored> stored = new HashMap<>();

    private record Stored(MemberDescriptor descriptor, int bytes) {}

    /** So many bytes of JSON. */
    public LargeDescriptors(long limitBytes) {
        shares = new Shares(limitBytes);
        HeapAccount.OF_PROCESS.work().watch(HeapShare.REST_SUBSCRIPTIONS, limitBytes, shares, Shares::total);
    }

    /** A descriptor was read from the log. */
    public void put(MemberDescriptor descriptor, int bytes) {
        remove(descriptor.id());
        if (bytes > SMALL_BYTES) {
            stored.put(descriptor.id(), new Stored(descriptor, bytes));
            shares.add(descriptor.creator(), bytes);
        }
    }

    /** The end of a member was read from the log. */
    public void remove(MemberId id) {
        Stored before = stored.remove(id);
        if (before != null) {
            shares.add(before.descriptor().creator(), -before.bytes());
        }
    }

    /** The log is read again. */
    public void clear() {
        Map.copyOf(stored).keySet().forEach(this::remove);
    }

    /**
     * Counts a descriptor until {@link #written}, unless it has no room. One that only changes its owner always has.
     *
     * @return whether it may be written
     */
    public boolean beginWrite(MemberDescriptor descriptor, int bytes) {
        Stored before = stored.get(descriptor.id());
        boolean fits = bytes <= SMALL_BYTES
                || (before != null && before.descriptor().interest().equals(descriptor.interest()))
                || shares.hasRoom(descriptor.creator(), bytes);
        if (fits) {
            shares.add(descriptor.creator(), bytes);
        }
        return fits;
    }

    /** The write has ended, in any way. */
    public void written(MemberDescriptor descriptor, int bytes) {
        shares.add(descriptor.creator(), -bytes);
    }
}
