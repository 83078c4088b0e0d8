package io.ottla.actors.membership.state;

import io.ottla.actors.remote.NodeAddress;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * The incarnations that this node quarantined after they were downed, or that quarantined this node. No message passes
 * between them and this node, so they cannot report its removal (safety rule M4).
 *
 * <p>An incarnation that has a successor counts no more, in whichever order both are told: a node that was killed may be back before the others
 * down what it was. Not thread-safe. Bounded.
 */
public final class QuarantinedPeers {
    private static final int REMEMBERED_MAX = 1_000;

    private final Set<MemberAt> quarantined = new HashSet<>();
    private final Set<MemberAt> former = new HashSet<>();
    private final Map<NodeAddress, MemberAt> newest = new HashMap<>();

    /** Nothing passes between this incarnation and this node any more. */
    public void add(MemberAt incarnation) {
        if (!newest.containsKey(incarnation.address())) {
            remember(incarnation);
        }
        quarantined.add(incarnation);
        quarantined.retainAll(newest.values());
    }

    /** These incarnations are heard, or members. */
    public void heard(Collection<MemberAt> incarnations) {
        incarnations.forEach(this::remember);
        quarantined.retainAll(newest.values());
    }

    /** This incarnation leaves in order. It quarantines every member while it ends, and has removed none. */
    public void takesLeave(MemberAt incarnation) {
        newest.remove(incarnation.address(), incarnation);
        quarantined.remove(incarnation);
        retire(incarnation);
    }

    /** Whether all that is known of the node at this address is an incarnation that is heard no more. */
    public boolean holds(NodeAddress address) {
        MemberAt known = newest.get(address);
        return known != null && quarantined.contains(known);
    }

    private void remember(MemberAt incarnation) {
        boolean isKnown = newest.containsKey(incarnation.address());
        if (former.contains(incarnation) || (!isKnown && newest.size() >= REMEMBERED_MAX)) {
            return;
        }
        MemberAt before = newest.put(incarnation.address(), incarnation);
        if (before != null && !before.equals(incarnation)) {
            retire(before);
        }
    }

    private void retire(MemberAt incarnation) {
        if (former.size() >= REMEMBERED_MAX) {
            former.clear();
        }
        former.add(incarnation);
    }
}
