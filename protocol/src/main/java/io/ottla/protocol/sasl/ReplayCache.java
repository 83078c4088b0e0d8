package io.ottla.protocol.sasl;

import io.ottla.limits.heap.HeapAccount;
import io.ottla.limits.heap.HeapShare;
import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;

/**
 * Remembers Kerberos logins, to refuse their replay. The JDK's cache has no limit, and takes a replay for a new login if the case
 * of the service's name is changed. Forgetting a login early would admit its replay, so further logins wait instead. Thread-safe.
 */
public final class ReplayCache {
    /** Twice the usual clock skew, because the client's clock may be ahead. An older login stays until its room is needed. */
    static final long KEPT_MS = 605_000;

    /** The entries of the three collections, if each login comes from another address. */
    private static final int LOGIN_BYTES = 256;

    /** A token is valid on every listener that has its service's key. */
    static final ReplayCache OF_PROCESS =
            new ReplayCache(HeapShare.KERBEROS_REPLAYS.count(LOGIN_BYTES, Integer.MAX_VALUE));

    /** The last quarter is for addresses that have less than this fraction, so that a few cannot keep the others out. */
    private static final int MODEST_FRACTION = 64;

    private final int capacity;
    /** Oldest first. */
    private final Set<Hash> seen = new LinkedHashSet<>();

    private final Deque<Recent> recent = new ArrayDeque<>();
    private final Map<InetAddress, Integer> recentByAddress = new HashMap<>();

    enum Verdict {
        NEW,
        REPLAY,
        NO_ROOM
    }

    private record Hash(long high, long low) {}

    private record Recent(InetAddress client, long atMs) {}

    ReplayCache(int capacity) {
        this.capacity = capacity;
        HeapAccount.OF_PROCESS
                .work()
                .watch(
                        HeapShare.KERBEROS_REPLAYS,
                        (long) capacity * LOGIN_BYTES,
                        seen,
                        all -> (long) all.size() * LOGIN_BYTES);
    }

    /** Switches the JDK's cache off. Only for a process that is a node and nothing else, before it first uses Kerberos. */
    public static void replaceThatOfTheJdk() {
        System.getProperties().putIfAbsent("sun.security.krb5.rcache", "none");
    }

    /** Judges an authenticator that the JDK has verified, and remembers a new one. */
    synchronized Verdict check(ByteBuffer authenticator, InetAddress client, long nowMs) {
        Hash hash = hash(authenticator);
        if (seen.contains(hash)) {
            return Verdict.REPLAY;
        }
        while (!recent.isEmpty() && nowMs - recent.getFirst().atMs() > KEPT_MS) {
            InetAddress oldest = recent.removeFirst().client();
            recentByAddress.merge(oldest, -1, Integer::sum);
            recentByAddress.remove(oldest, 0);
        }
        boolean modest = recentByAddress.getOrDefault(client, 0) < capacity / MODEST_FRACTION;
        if (recent.size() >= (modest ? capacity : capacity - capacity / 4)) {
            return Verdict.NO_ROOM;
        }
        if (seen.size() == capacity) {
            seen.remove(seen.iterator().next());
        }
        seen.add(hash);
        recent.addLast(new Recent(client, nowMs));
        recentByAddress.merge(client, 1, Integer::sum);
        return Verdict.NEW;
    }

    private static Hash hash(ByteBuffer authenticator) {
        try {
            MessageDigest sha = MessageDigest.getInstance("SHA-256");
            sha.update(authenticator);
            ByteBuffer digest = ByteBuffer.wrap(sha.digest());
            return new Hash(digest.getLong(), digest.getLong());
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every JDK has SHA-256", e);
        }
    }
}
