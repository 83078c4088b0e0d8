package io.ottla.coordinators.delivery.state;

import io.ottla.coordinators.delivery.state.LeaseAnswer.Status;
import io.ottla.coordinators.delivery.state.LeaseCall.Kind;
import io.ottla.coordinators.share.state.DeliveryState;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Decides the calls on the leases of one share partition. It remembers how the last ones have ended, so that a repeated verdict gets the same answer. */
final class Leases {
    private static final int REMEMBERED = 2_000;

    /** With the other bounds, it keeps a state within one batch of its topic. */
    private static final int MAX_WAITING_REASON_CHARS = 100_000;

    /** A share partition without workers stays so long after a lease has expired, so that it can refuse a late verdict. */
    private static final long EXPIRY_KEPT_MS = 3_600_000;

    private long neededUntilMs = Long.MAX_VALUE;

    /** The verdict that has ended each lease; none if it has expired. */
    private final Map<Long, Optional<Kind>> ended = new LinkedHashMap<>();

    /** Notes that a lease's time has run out. */
    void expired(long lease, long nowMs) {
        remember(lease, Optional.empty());
        neededUntilMs = nowMs + EXPIRY_KEPT_MS;
    }

    /** Until when it must not be forgotten, steady clock; {@link Long#MAX_VALUE} if it may be. */
    long neededUntilMs() {
        return neededUntilMs;
    }

    void onTime(long nowMs) {
        neededUntilMs = nowMs >= neededUntilMs ? Long.MAX_VALUE : neededUntilMs;
    }

    private void remember(long lease, Optional<Kind> verdict) {
        ended.put(lease, verdict);
        if (ended.size() > REMEMBERED) {
            ended.remove(ended.keySet().iterator().next());
        }
    }

    /** Decides these calls in their order, and changes the records accordingly. */
    List<LeaseAnswer> decide(String member, List<LeaseCall> calls, InFlight records, DeliveryRules rules, long nowMs) {
        Turn turn = new Turn(member, records, rules, nowMs);
        return calls.stream().map(turn::decide).toList();
    }

    private final class Turn {
        private final String member;
        private final InFlight records;
        private final DeliveryRules rules;
        private final long nowMs;
        private long delayed;
        private long reasonChars;

        Turn(String member, InFlight records, DeliveryRules rules, long nowMs) {
            this.member = member;
            this.records = records;
            this.rules = rules;
            this.nowMs = nowMs;
            for (Run run : records.runs()) {
                delayed += run.standing().isDelayed() ? run.size() : 0;
                reasonChars += run.standing().reason().length();
            }
        }

        LeaseAnswer decide(LeaseCall call) {
            Standing standing = records.at(call.offset());
            if (standing.lease() == call.lease()) {
                return ofRunning(call, standing);
            }
            Optional<Kind> verdict = ended.get(call.lease());
            if (verdict != null) {
                return LeaseAnswer.of(verdict.map(kind -> kind == call.kind() ? Status.TAKEN : Status.USED)
                        .orElse(Status.EXPIRED));
            }
            if (call.kind() == Kind.GRANT && standing.isHeldBy(member)) {
                return holdFor(call, rules.mayRenew() ? durationMs(call) : Math.min(durationMs(call), rules.lockMs()));
            }
            return LeaseAnswer.of(fitsState(call, standing) ? Status.TAKEN : Status.GONE);
        }

        /** A former leader may have stored the verdict, and not have answered it. */
        private boolean fitsState(LeaseCall call, Standing standing) {
            return switch (call.kind()) {
                case ACCEPT -> standing.state().isFinal();
                case REJECT -> standing.state().isFinal() || standing.state() == DeliveryState.ARCHIVING;
                case RELEASE -> standing.deliveryCount() > 0 || standing.state().isFinal();
                case UNUSED -> {
                    // The grant may still be on its way.
                    remember(call.lease(), Optional.of(Kind.UNUSED));
                    yield true;
                }
                case RENEW, GRANT, LOOK -> false;
            };
        }

        private LeaseAnswer ofRunning(LeaseCall call, Standing held) {
            return switch (call.kind()) {
                case GRANT, LOOK -> new LeaseAnswer(Status.TAKEN, (int) (held.untilMs() - nowMs));
                case RENEW ->
                    rules.mayRenew() ? holdFor(call, durationMs(call)) : LeaseAnswer.of(Status.RENEWAL_FORBIDDEN);
                case ACCEPT -> end(call, held.ended(DeliveryState.ACKNOWLEDGED));
                case UNUSED -> end(call, held.unused());
                case RELEASE -> release(call, held);
                case REJECT -> reject(call, held);
            };
        }

        private int durationMs(LeaseCall call) {
            return call.durationMs() == LeaseCall.BY_SETTING ? rules.lockMs() : call.durationMs();
        }

        private LeaseAnswer holdFor(LeaseCall call, int durationMs) {
            records.change(call.offset(), call.offset(), held -> held.leased(call.lease(), nowMs + durationMs));
            return new LeaseAnswer(Status.TAKEN, durationMs);
        }

        private LeaseAnswer release(LeaseCall call, Standing held) {
            Standing next = call.durationMs() == LeaseCall.BY_SETTING
                    ? held.released(rules, nowMs)
                    : held.releasedFor(call.durationMs(), rules, nowMs);
            if (next.isDelayed() && call.durationMs() > 0 && delayed >= DeliveryRules.MAX_CHOSEN_DELAYS) {
                return LeaseAnswer.of(Status.TOO_MANY_DELAYS);
            }
            delayed += next.isDelayed() ? 1 : 0;
            return end(call, next);
        }

        private LeaseAnswer reject(LeaseCall call, Standing held) {
            Standing next = held.rejectedBy(rules, call.reason());
            if (reasonChars + next.reason().length() > MAX_WAITING_REASON_CHARS) {
                return LeaseAnswer.of(Status.TOO_MANY_REASONS);
            }
            reasonChars += next.reason().length();
            return end(call, next);
        }

        private LeaseAnswer end(LeaseCall call, Standing next) {
            records.settle(call.offset(), call.offset(), held -> next);
            remember(call.lease(), Optional.of(call.kind()));
            return LeaseAnswer.of(Status.TAKEN);
        }
    }
}
