package io.ottla.coordinators.share.state;

import java.util.Arrays;
import java.util.Optional;

/** Where a record stands in a share group. */
public enum DeliveryState {
    /** It waits for a member. */
    AVAILABLE(0),
    /** A member or a lease holds it. Only a lease is stored. */
    ACQUIRED(1),
    /** A member has accepted it. */
    ACKNOWLEDGED(2),
    /** It has failed, and is not in the dead-letter queue yet. */
    ARCHIVING(3),
    /** It has failed, or it is gone, and is not delivered again. */
    ARCHIVED(4);

    private final byte code;

    DeliveryState(int code) {
        this.code = (byte) code;
    }

    /** The state with this number in Kafka's formats. */
    public static Optional<DeliveryState> of(int code) {
        return Arrays.stream(values()).filter(state -> state.code == code).findFirst();
    }

    /** Its number in Kafka's formats. */
    public byte code() {
        return code;
    }

    /** Whether nothing more happens to the record. */
    public boolean isFinal() {
        return this == ACKNOWLEDGED || this == ARCHIVED;
    }

    /** A record's progress never decreases. */
    int progress() {
        return isFinal() ? 2 : this == ARCHIVING ? 1 : 0;
    }
}
