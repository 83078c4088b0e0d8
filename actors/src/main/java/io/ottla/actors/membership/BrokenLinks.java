package io.ottla.actors.membership;

import io.ottla.actors.remote.NodeAddress;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** The members that this node misses although most voters reach them. The membership's actor writes; any thread reads. */
public final class BrokenLinks {
    private volatile Map<NodeAddress, Long> missed = Map.of();

    BrokenLinks() {}

    /** Since when each is missed, by {@link io.ottla.actors.time.Uptime}. */
    public Map<NodeAddress, Long> missed() {
        return missed;
    }

    void update(Set<NodeAddress> members, long nowMs) {
        Map<NodeAddress, Long> before = missed;
        missed = members.stream()
                .collect(Collectors.toUnmodifiableMap(member -> member, member -> before.getOrDefault(member, nowMs)));
    }
}
