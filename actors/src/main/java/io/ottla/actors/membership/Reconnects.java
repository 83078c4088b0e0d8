package io.ottla.actors.membership;

import io.ottla.actors.membership.state.MemberAt;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;

/** Decides when the connections to an unreachable member are replaced. Part of {@link Downing}. */
final class Reconnects {
    /** TCP's pauses are short until then, and a busy member may yet read what was sent to it. */
    private static final int FIRST_AFTER_SILENCES = 2;

    /** A connection that cannot be made is tried again by itself. This is for one that was made between two cuts. */
    private static final int AGAIN_AFTER_SILENCES = 10;

    private final MembershipCore core;
    private final Map<MemberAt, Long> dueMs = new HashMap<>();

    Reconnects(MembershipCore core) {
        this.core = core;
    }

    /** These members are unreachable now. */
    void look(Set<MemberAt> unreachable) {
        long nowMs = core.nowMs();
        dueMs.keySet().retainAll(unreachable);
        for (MemberAt member : unreachable) {
            if (nowMs
                    >= dueMs.computeIfAbsent(
                            member,
                            _ -> nowMs + FIRST_AFTER_SILENCES * core.silence().ms())) {
                dueMs.put(member, nowMs + AGAIN_AFTER_SILENCES * core.silence().ms());
                replace(member);
            }
        }
    }

    /** Replaces the connections to a member now. */
    void replace(MemberAt member) {
        try {
            ArteryConnections.replace(core.context().getSystem(), core.wire().addressOf(member.address()));
        } catch (ReflectiveOperationException failure) {
            core.context().getLog().warn("cannot reconnect to {}; waiting for TCP instead", member.address(), failure);
        }
    }
}
