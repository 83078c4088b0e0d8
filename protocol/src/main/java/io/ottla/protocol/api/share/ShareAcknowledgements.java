package io.ottla.protocol.api.share;

import io.ottla.actors.reply.Reply;
import io.ottla.coordinators.delivery.SharePartitionHandle;
import io.ottla.coordinators.delivery.state.Acknowledgement;
import io.ottla.coordinators.delivery.state.AcknowledgementType;
import io.ottla.coordinators.delivery.state.Receipt;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/** Collects one partition's acknowledgement batches, and checks their form. */
final class ShareAcknowledgements {
    private final boolean renews;
    private final List<Acknowledgement> verdicts = new ArrayList<>();
    private long previousLast = -1;
    private @Nullable String fault;

    /** With {@code renews}, the request has said that it renews locks. */
    ShareAcknowledgements(boolean renews) {
        this.renews = renews;
    }

    /** Adds a batch, which has one type for all its offsets or one for each. */
    void add(long first, long last, List<Byte> types) {
        if (first <= previousLast || first > last || last == Long.MAX_VALUE) {
            fault = "Acknowledgement batches must be in ascending order, and must not overlap.";
        } else if (types.size() != 1 && types.size() != last - first + 1) {
            fault = "An acknowledgement batch needs one type, or one for each offset.";
        } else if (!types.stream().distinct().allMatch(this::isAllowed)) {
            fault = "An acknowledge type is unknown, or renews in a request without IsRenewAck.";
        } else if (types.size() == 1) {
            verdicts.add(new Acknowledgement(
                    first, last, AcknowledgementType.of(types.get(0)).orElseThrow()));
        } else {
            addEach(first, types);
        }
        previousLast = last;
    }

    private boolean isAllowed(byte type) {
        return AcknowledgementType.of(type)
                .filter(verdict -> renews || verdict != AcknowledgementType.RENEW)
                .isPresent();
    }

    private void addEach(long first, List<Byte> types) {
        int from = 0;
        for (int i = 1; i <= types.size(); i++) {
            if (i == types.size() || !types.get(i).equals(types.get(from))) {
                verdicts.add(new Acknowledgement(
                        first + from,
                        first + i - 1,
                        AcknowledgementType.of(types.get(from)).orElseThrow()));
                from = i;
            }
        }
    }

    boolean isEmpty() {
        return verdicts.isEmpty() && fault == null;
    }

    /** Sends the verdicts to their share partition, or answers why they are not sent. */
    void send(ShareTarget target, String member, Reply<Receipt> reply) {
        SharePartitionHandle handle = target.handle();
        if (fault != null) {
            reply.complete(new Receipt(Errors.INVALID_REQUEST, fault));
        } else if (handle == null) {
            reply.complete(Receipt.of(target.error()));
        } else {
            handle.acknowledge(member, verdicts, reply);
        }
    }
}
