package io.ottla.coordinators.delivery.state;

import io.ottla.coordinators.share.state.DeliveryState;
import java.util.Arrays;
import java.util.Optional;

/** What a member says of a record that it holds. */
public enum AcknowledgementType {
    /** The offset has no record. */
    GAP(0),
    ACCEPT(1),
    RELEASE(2),
    REJECT(3),
    /** The member needs more time (KIP-1222). */
    RENEW(4),
    /** No worker has seen the record, so this delivery does not count. Ottla's own; its REST proxy sends it. */
    UNUSED(100);

    private final int number;

    AcknowledgementType(int number) {
        this.number = number;
    }

    /** The verdict with this number in the protocol. */
    public static Optional<AcknowledgementType> of(int number) {
        return Arrays.stream(values()).filter(one -> one.number == number).findAny();
    }

    Standing applyTo(Standing held, DeliveryRules rules, long nowMs) {
        return switch (this) {
            case GAP -> held.ended(DeliveryState.ARCHIVED);
            case ACCEPT -> held.ended(DeliveryState.ACKNOWLEDGED);
            case RELEASE -> held.released(rules, nowMs);
            case REJECT -> held.rejectedBy(rules, "");
            case UNUSED -> held.unused();
            case RENEW -> held.until(nowMs + rules.lockMs());
        };
    }
}
