package io.ottla.coordinators.delivery.state;

import io.ottla.coordinators.delivery.state.LeaseAnswer.Status;
import io.ottla.coordinators.delivery.state.LeaseCall.Kind;
import io.ottla.coordinators.share.state.DeliveryState;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Decides the calls on the leases of one share partition. It remembers how the last ones have ended, so that a repeated verdict gets the same answer. */
final class Leases {
    private static final int REMEMBERED = 2_000;

    /** With the other bounds, it keeps a state within one batch of its topic. */
    private static final int MAX_WAITING_REASON_CHARS = 100_000;

    /** A share partition without workers stays so long after a lease has expired or was given back, so that it still knows of that. */
    private static final long KEPT_MS = 3_600_000;

    private static final int MAX_UNBEGUN_DELAY_MS = 900_000;

    private long neededUntilMs = Long.MAX_VALUE;

    /** The verdicts that have ended the last leases. */
    private final Map<Long, Kind> verdicts = new LinkedHashMap<>();

    /** The offsets of the last leases that have expired. Verdicts do not push them out, so a busy queue remembers them as long as a quiet one. */
    private final Map<Long, Long> expired = new LinkedHashMap<>();

    /** By offset, the delays of the last jobs that workers have given back. */
    private final Map<Long, Integer> unbegunDelays = new LinkedHashMap<>();

    /** The highest offset of an expired lease that is forgotten. */
    private long forgottenUpTo = -1;

    /** Notes that the lease of this record has run out. */
    void expired(Run leased, long nowMs) {
        expired.put(leased.standing().lease(), leased.first());
        if (expired.size() > REMEMBERED) {
            forgottenUpTo = Math.max(forgottenUpTo, removeOldest(expired));
        }
        neededUntilMs = nowMs + KEPT_MS;
    }

    /** Due jobs go before new ones. So the delay doubles each time that a job is given back, until its worker gets to those behind it. */
    private int nextUnbegunDelayMs(LeaseCall call, long nowMs) {
        Integer lastMs = unbegunDelays.remove(call.offset());
        int delayMs = lastMs == null ? call.durationMs() : (int) Math.min(2L * lastMs, MAX_UNBEGUN_DELAY_MS);
        unbegunDelays.put(call.offset(), delayMs);
        if (unbegunDelays.size() > REMEMBERED) {
            removeOldest(unbegunDelays);
        }
        neededUntilMs = nowMs + KEPT_MS;
        return delayMs;
    }

    /** Until when it must not be forgotten, steady clock; {@link Long#MAX_VALUE} if it may be. */
    long neededUntilMs() {
        return neededUntilMs;
    }

    void onTime(long nowMs) {
        neededUntilMs = nowMs >= neededUntilMs ? Long.MAX_VALUE : neededUntilMs;
    }

    private void remember(long lease, Kind verdict) {
        verdicts.put(lease, verdict);
        if (verdicts.size() > REMEMBERED) {
            removeOldest(verdicts);
        }
    }

    private static <T> T removeOldest(Map<Long, T> map) {
        Iterator<T> values = map.values().iterator();
        T oldest = values.next();
        values.remove();
        return oldest;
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

        Turn(String member, InFlight records, DeliveryRules rules, long nowMs) {
            this.member = member;
            this.records = records;
            this.rules = rules;
            this.nowMs = nowMs;
        }

        LeaseAnswer decide(LeaseCall call) {
            Standing standing = records.at(call.offset());
            if (standing.lease() == call.lease()) {
                return ofRunning(call, standing);
            }
            Kind verdict = verdicts.get(call.lease());
            if (verdict != null) {
                return LeaseAnswer.of(verdict == call.kind() ? Status.TAKEN : Status.USED);
            } else if (expired.containsKey(call.lease())) {
                return LeaseAnswer.of(Status.EXPIRED);
            }
            if (call.kind() == Kind.GRANT && standing.isHeldBy(member)) {
                return holdFor(call, rules.mayRenew() ? durationMs(call) : Math.min(durationMs(call), rules.lockMs()));
            }
            return LeaseAnswer.of(
                    fitsState(call, standing) && call.offset() > forgottenUpTo ? Status.TAKEN : Status.GONE);
        }

        /** Whether the call may repeat a verdict that is forgotten, or that a former leader has stored and not answered. */
        private boolean fitsState(LeaseCall call, Standing standing) {
            return switch (call.kind()) {
                case ACCEPT -> standing.state().isFinal();
                case REJECT -> standing.state().isFinal() || standing.state() == DeliveryState.ARCHIVING;
                case RELEASE -> standing.deliveryCount() > 0 || standing.state().isFinal();
                case UNUSED -> {
                    // The grant may still be on its way.
                    remember(call.lease(), Kind.UNUSED);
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
                case UNUSED ->
                    end(call, held.unused().until(call.durationMs() > 0 ? nowMs + nextUnbegunDelayMs(call, nowMs) : 0));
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
            return end(call, next);
        }

        private LeaseAnswer reject(LeaseCall call, Standing held) {
            Standing next = held.rejectedBy(rules, call.reason());
            if (records.runs().reasonChars() + next.reason().length() > MAX_WAITING_REASON_CHARS) {
                return LeaseAnswer.of(Status.TOO_MANY_REASONS);
            }

            return end(call, next);
        }

        private LeaseAnswer end(LeaseCall call, Standing next) {
            records.settle(call.offset(), call.offset(), held -> next);
            remember(call.lease(), call.kind());
            return LeaseAnswer.of(Status.TAKEN);
        }
    }
}
