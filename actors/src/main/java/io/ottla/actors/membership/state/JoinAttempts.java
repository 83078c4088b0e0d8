package io.ottla.actors.membership.state;

import io.ottla.actors.remote.NodeAddress;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Decides when a node asks a member to let it in, and when it must begin anew instead (safety rule M9). Akka's request names no
 * cluster. So it goes only to nodes that have just named this one, and the membership that answers is checked.
 *
 * <p>Not thread-safe. Times are milliseconds of a clock that never goes back.
 */
public final class JoinAttempts {
    /** The first request may only remove this node's former incarnation. */
    static final long REPEAT_MS = 1_000;
    /** So long one member is asked before the next. Akka ignores the late answer of any other. */
    static final long TRY_MS = 3_000;
    /** A node that was let in, but has seen nobody that is up for so long, begins anew. */
    static final long STRANDED_MS = 5_000;
    /** Within this time the members hear of a node that one of them has let in. */
    static final long UNKNOWN_MS = 10_000;

    private final MemberAt self;
    private final Map<NodeAddress, MemberAt> ofOwnCluster = new HashMap<>();
    private Optional<Asked> asked = Optional.empty();
    private int tries;
    private long upSeenAtMs;
    private OptionalLong unknownSinceMs = OptionalLong.empty();
    private boolean begun;

    private record Asked(NodeAddress member, long firstMs, long lastMs) {}

    /** The attempts of this incarnation. */
    public JoinAttempts(MemberAt self) {
        this.self = self;
    }

    /** A node has named this node's cluster, and the members that it knows. */
    public void heard(MemberAt from, Collection<MemberAt> itsMembers) {
        itsMembers.forEach(member -> ofOwnCluster.put(member.address(), member));
        ofOwnCluster.put(from.address(), from);
    }

    /** Whom to ask now, of the nodes of this cluster that have just said that they are up. */
    public Optional<NodeAddress> ask(List<NodeAddress> up, long nowMs) {
        upSeenAtMs = nowMs;
        Optional<Asked> current = asked.filter(last -> up.contains(last.member()) && nowMs - last.firstMs() <= TRY_MS);
        if (current.filter(last -> nowMs - last.lastMs() < REPEAT_MS).isPresent()) {
            return Optional.empty();
        }
        asked = current.map(last -> new Asked(last.member(), last.firstMs(), nowMs))
                .or(() -> Optional.of(new Asked(up.get(tries++ % up.size()), nowMs, nowMs)));
        return asked.map(Asked::member);
    }

    /** This node starts the membership itself. */
    public void begin(long nowMs) {
        begun = true;
        upSeenAtMs = nowMs;
    }

    /** Whether these members have let this node in, although none of them is known as a node of its cluster. */
    public boolean isAmongStrangers(List<MemberAt> members) {
        List<MemberAt> others =
                members.stream().filter(member -> !member.equals(self)).toList();
        return !begun && !others.isEmpty() && others.stream().noneMatch(this::isOwn);
    }

    /**
     * Whether the full members are gone, for a node that was let in. Their next incarnations begin without it, and it can join
     * them only as a new incarnation itself.
     */
    public boolean isStranded(long nowMs) {
        return hasTried() && nowMs - upSeenAtMs > STRANDED_MS;
    }

    /**
     * Takes the members that a full member names, after this node was let in. Returns whether the cluster has forgotten this node: the
     * member that let it in has ended before it told another. Akka then lets it join only as a new incarnation.
     */
    public boolean isForgotten(Collection<MemberAt> named, long nowMs) {
        unknownSinceMs = named.contains(self) ? OptionalLong.empty() : OptionalLong.of(unknownSinceMs.orElse(nowMs));
        return nowMs - unknownSinceMs.orElse(nowMs) > UNKNOWN_MS;
    }

    /** Whether a quarantine by this node means that the cluster has removed this incarnation. A stranger's means nothing. */
    public boolean isRemovedBy(MemberAt other, List<MemberAt> members) {
        return hasTried() && (isOwn(other) || members.contains(other));
    }

    private boolean hasTried() {
        return begun || asked.isPresent();
    }

    private boolean isOwn(MemberAt member) {
        return member.equals(ofOwnCluster.get(member.address()));
    }
}
