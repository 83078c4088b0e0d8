package io.ottla.actors.membership;

import io.ottla.actors.membership.state.MemberAt;
import io.ottla.actors.membership.state.OpenChecks;
import java.time.Duration;

/**
 * Finds out for another node whether a member answers this one (safety rule M3): asks it, and probes its port. Refused, another
 * incarnation, or silence for {@link OpenChecks#CHECK_TIMEOUT_MS} is no answer; that a stopped process accepts connections does not help it.
 */
final class Checks {

    private final MembershipCore core;
    private final OpenChecks<MembershipProtocol.Check> open = new OpenChecks<>();

    Checks(MembershipCore core) {
        this.core = core;
    }

    void begin(MembershipProtocol.Check check) {
        long patienceMs = core.silence().stretch(OpenChecks.CHECK_TIMEOUT_MS);
        open.begin(check, check.subject().uid(), core.nowMs() + patienceMs)
                .ifPresent(number -> ping(check.subject(), number, Duration.ofMillis(patienceMs)));
    }

    private void ping(MemberAt subject, long number, Duration patience) {
        core.wire()
                .send(subject.address(), new MembershipProtocol.Ping(core.self().address(), number));
        core.context()
                .pipeToSelf(
                        core.probe().gone(subject.address()),
                        (gone, failure) -> new MembershipProtocol.SubjectProbed(number, Boolean.TRUE.equals(gone)));
        core.timers().startSingleTimer("check-" + number, new MembershipProtocol.SubjectSilent(number), patience);
    }

    void answered(MembershipProtocol.Pong pong) {
        open.answered(pong.number(), pong.uid()).forEach(this::say);
    }

    void probed(MembershipProtocol.SubjectProbed probed) {
        if (probed.gone()) {
            open.gone(probed.number()).ifPresent(this::say);
        }
    }

    void silent(MembershipProtocol.SubjectSilent silent) {
        open.timedOut(silent.number(), core.nowMs()).ifPresent(this::say);
    }

    private void say(OpenChecks.Word<MembershipProtocol.Check> word) {
        MembershipProtocol.Check check = word.question();
        core.wire()
                .send(
                        check.from(),
                        new MembershipProtocol.Checked(
                                check.ask(),
                                check.subject(),
                                word.answered(),
                                core.nodeId(),
                                core.directoryId(),
                                core.voters(),
                                core.gate().clusterId()));
    }
}
