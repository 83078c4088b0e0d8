package io.ottla.coordinators.delivery.state;

import io.ottla.coordinators.share.state.DeliveryState;

/**
 * Where a record stands. Neighbours with equal standings form one {@link Run}.
 *
 * @param companions how many records were first delivered together with it; later deliveries get a shrinking part of that
 * @param holder the member that holds it; empty unless it is acquired, and for a lease
 * @param lease the number of the lease that holds it; 0 without one
 * @param untilMs when its lock, its lease or its delay ends, steady clock; 0 without one
 * @param expired whether one of its deliveries has ended without a verdict, so that it may have crashed its worker
 * @param rejected whether a worker has rejected it
 * @param reason what that worker has said, while the dead letter waits
 * @param behindKey whether a fetch has passed it, because it waits for an earlier record of its key
 * @param letter says from which dead letter it was redriven; 0 if it was not
 */
public record Standing(
        DeliveryState state,
        int deliveryCount,
        int companions,
        String holder,
        long lease,
        long untilMs,
        boolean expired,
        boolean rejected,
        String reason,
        boolean behindKey,
        long letter) {
    /** A record that was never delivered. */
    static final Standing NEW = of(DeliveryState.AVAILABLE, 0, 0);

    /** Every finished record, so that those between unfinished ones form one run. */
    static final Standing FINISHED = of(DeliveryState.ARCHIVED, 0, 0);

    /** In the place of a lease's number: the member shows the record to no worker before it has a lease. */
    static final long LEASE_TO_COME = -1;

    /** In the place of a lease's number: the member's worker is one of HTTP, and gets no lease. */
    private static final long HTTP_LOCK = -2;

    /** Of a record that waits for no key. {@link InFlight} keeps a record's letter through its changes. */
    Standing(
            DeliveryState state,
            int deliveryCount,
            int companions,
            String holder,
            long lease,
            long untilMs,
            boolean expired,
            boolean rejected,
            String reason) {
        this(state, deliveryCount, companions, holder, lease, untilMs, expired, rejected, reason, false, 0);
    }

    Standing behindKey(boolean waits) {
        return new Standing(
                state, deliveryCount, companions, holder, lease, untilMs, expired, rejected, reason, waits, letter);
    }

    Standing redrivenFrom(long place) {
        return place == letter
                ? this
                : new Standing(
                        state,
                        deliveryCount,
                        companions,
                        holder,
                        lease,
                        untilMs,
                        expired,
                        rejected,
                        reason,
                        behindKey,
                        place);
    }

    static Standing of(DeliveryState state, int deliveryCount, int companions) {
        return new Standing(state, deliveryCount, companions, "", 0, 0, false, false, "");
    }

    boolean isHeldBy(String member) {
        return state == DeliveryState.ACQUIRED && !isLeased() && holder.equals(member);
    }

    boolean isLeased() {
        return lease > 0;
    }

    boolean isDelayed() {
        return state == DeliveryState.AVAILABLE && untilMs != 0;
    }

    /** Whether it may be delivered now. */
    boolean isDue() {
        return state == DeliveryState.AVAILABLE && untilMs == 0 && !behindKey;
    }

    Standing acquired(Demand demand, long endMs, int together) {
        return new Standing(
                DeliveryState.ACQUIRED,
                deliveryCount + 1,
                deliveryCount == 0 ? together : companions,
                demand.member(),
                demand.forLeases() ? LEASE_TO_COME : demand.trustsReleases() ? HTTP_LOCK : 0,
                endMs,
                expired,
                false,
                "");
    }

    Standing leased(long number, long endMs) {
        return new Standing(state, deliveryCount, companions, "", number, endMs, expired, false, "");
    }

    Standing until(long endMs) {
        return new Standing(state, deliveryCount, companions, holder, lease, endMs, expired, false, "");
    }

    Standing expiredBefore(boolean before) {
        return new Standing(state, deliveryCount, companions, holder, lease, untilMs, before, rejected, reason);
    }

    /** After a release that names no delay. */
    Standing released(DeliveryRules rules, long nowMs) {
        boolean overHttp = isLeased() || lease == HTTP_LOCK;
        return releasedFor(
                overHttp ? rules.httpBackoffMsAfter(deliveryCount) : rules.backoffMsAfter(deliveryCount), rules, nowMs);
    }

    Standing releasedFor(long delayMs, DeliveryRules rules, long nowMs) {
        return deliveryCount < rules.deliveryLimit()
                ? of(DeliveryState.AVAILABLE, deliveryCount, companions)
                        .expiredBefore(expired)
                        .until(delayMs > 0 ? nowMs + delayMs : 0)
                : ended(rules.failedState());
    }

    /** After the end of its lock, or of its holder's session. */
    Standing abandoned(DeliveryRules rules, long nowMs) {
        return lease == LEASE_TO_COME
                ? unused()
                : expiredBefore(true).releasedFor(rules.backoffMsAfter(deliveryCount), rules, nowMs);
    }

    /** As it was before it was acquired. */
    Standing unused() {
        return of(DeliveryState.AVAILABLE, deliveryCount - 1, deliveryCount == 1 ? 0 : companions)
                .expiredBefore(expired);
    }

    Standing rejectedBy(DeliveryRules rules, String why) {
        DeliveryState next = rules.failedState();
        return new Standing(next, deliveryCount, 0, "", 0, 0, false, true, next.isFinal() ? "" : why);
    }

    Standing ended(DeliveryState end) {
        return of(end, deliveryCount, 0);
    }
}
