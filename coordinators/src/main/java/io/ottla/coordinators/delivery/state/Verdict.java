package io.ottla.coordinators.delivery.state;

import io.ottla.coordinators.share.state.DeliveryState;

/** What a member says of a record that it holds. The order is that of the numbers in the protocol. */
public enum Verdict {
    /** The offset has no record. */
    GAP,
    ACCEPT,
    RELEASE,
    REJECT,
    /** The member needs more time (KIP-1222). */
    RENEW;

    Standing applyTo(Standing held, DeliveryRules rules, long nowMs) {
        return switch (this) {
            case GAP -> held.ended(DeliveryState.ARCHIVED);
            case ACCEPT -> held.ended(DeliveryState.ACKNOWLEDGED);
            case RELEASE -> held.released(rules);
            case REJECT -> held.rejectedBy(rules);
            case RENEW -> held.renewed(nowMs + rules.lockMs());
        };
    }
}
