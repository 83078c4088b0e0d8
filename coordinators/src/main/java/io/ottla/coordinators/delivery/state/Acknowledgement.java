package io.ottla.coordinators.delivery.state;

import java.util.Optional;
import org.apache.kafka.common.protocol.Errors;

/** A member's verdict on the offsets from {@code first} to {@code last}, both included. */
public record Acknowledgement(long first, long last, AcknowledgementType verdict) {
    /** Why the member may not say this. Offsets below the start offset are done with, and pass. */
    Optional<Receipt> refusal(String member, InFlight records, DeliveryRules rules) {
        if (last < records.start()) {
            return Optional.empty();
        }
        if (last >= records.end() && records.end() > records.start()) {
            return Optional.of(new Receipt(Errors.INVALID_REQUEST, "The offset " + last + " has not been delivered."));
        }
        boolean held = last < records.end()
                && records.runs().overlapping(first, last).stream()
                        .allMatch(run -> run.standing().isHeldBy(member));
        if (!held) {
            return Optional.of(new Receipt(
                    Errors.INVALID_RECORD_STATE,
                    "The member does not hold all offsets from " + first + " to " + last
                            + ". Their lock may have expired."));
        }
        return verdict == AcknowledgementType.RENEW && !rules.mayRenew()
                ? Optional.of(
                        new Receipt(Errors.INVALID_RECORD_STATE, "The group has share.renew.acknowledge.enable=false."))
                : Optional.empty();
    }
}
