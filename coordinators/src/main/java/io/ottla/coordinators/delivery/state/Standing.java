package io.ottla.coordinators.delivery.state;

import io.ottla.coordinators.share.state.DeliveryState;

/**
 * Where a record stands. Neighbours with equal standings form one {@link Run}.
 *
 * @param companions how many records were first delivered together with it; later deliveries get a shrinking part of that
 * @param holder the member that holds it; empty unless it is acquired
 * @param lockedUntilMs when the holder loses it, steady clock
 * @param rejected whether a member has rejected it
 */
public record Standing(
        DeliveryState state, int deliveryCount, int companions, String holder, long lockedUntilMs, boolean rejected) {
    /** A record that was never delivered. */
    static final Standing NEW = of(DeliveryState.AVAILABLE, 0, 0);

    static Standing of(DeliveryState state, int deliveryCount, int companions) {
        return new Standing(state, deliveryCount, companions, "", 0, false);
    }

    boolean isHeldBy(String member) {
        return state == DeliveryState.ACQUIRED && holder.equals(member);
    }

    Standing acquired(String member, long untilMs, int together) {
        return new Standing(
                DeliveryState.ACQUIRED,
                deliveryCount + 1,
                deliveryCount == 0 ? together : companions,
                member,
                untilMs,
                false);
    }

    Standing renewed(long untilMs) {
        return new Standing(state, deliveryCount, companions, holder, untilMs, false);
    }

    /** After a release, the end of its lock, or the end of its holder's session. */
    Standing released(DeliveryRules rules) {
        return deliveryCount < rules.deliveryLimit()
                ? of(DeliveryState.AVAILABLE, deliveryCount, companions)
                : ended(rules.failedState());
    }

    /** As it was before it was acquired. */
    Standing unused() {
        return of(DeliveryState.AVAILABLE, deliveryCount - 1, deliveryCount == 1 ? 0 : companions);
    }

    Standing rejectedBy(DeliveryRules rules) {
        return new Standing(rules.failedState(), deliveryCount, 0, "", 0, true);
    }

    Standing ended(DeliveryState end) {
        return of(end, deliveryCount, 0);
    }
}
