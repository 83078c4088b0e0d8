package io.ottla.actors.membership.state;

import io.ottla.actors.remote.NodeAddress;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** The nodes that were just downed. A new controller does not wait for their brokers to answer (safety rule M2). Thread-safe. */
public final class DownedNodes {
    /** Longer than a takeover of the controller takes. */
    static final long KEPT_MS = 30_000;

    private final Map<MemberAt, Long> downedAtMs = new HashMap<>();

    /** This node or another has downed the member. */
    public synchronized void add(MemberAt member, long nowMs) {
        forgetOld(nowMs);
        downedAtMs.put(member, nowMs);
    }

    /** Their addresses, except those where one of the present members is a node that was not downed. */
    public synchronized Set<NodeAddress> addresses(Collection<MemberAt> members, long nowMs) {
        forgetOld(nowMs);
        Set<NodeAddress> taken = members.stream()
                .filter(member -> !downedAtMs.containsKey(member))
                .map(MemberAt::address)
                .collect(Collectors.toSet());
        return downedAtMs.keySet().stream()
                .map(MemberAt::address)
                .filter(address -> !taken.contains(address))
                .collect(Collectors.toSet());
    }

    private void forgetOld(long nowMs) {
        downedAtMs.values().removeIf(atMs -> nowMs - atMs > KEPT_MS);
    }
}
