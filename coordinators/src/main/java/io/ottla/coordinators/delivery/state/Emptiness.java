package io.ottla.coordinators.delivery.state;

/** Why a fetch gets nothing. Of several causes, the last one here is told. */
public enum Emptiness {
    NO_RECORDS(0),
    /** Every unfinished record is with a worker. */
    HELD(1),
    DELAYED(2),
    /** Records wait behind an open transaction. */
    OPEN_TRANSACTION(3),
    /** The next records are on their way from tiered storage. */
    LOADING(4),
    /** Records wait behind the limit of those in flight. */
    LIMIT(5),
    /** The user is over a quota. */
    THROTTLED(6);

    private final byte code;

    Emptiness(int code) {
        this.code = (byte) code;
    }

    /** Its number in the protocol. */
    public byte code() {
        return code;
    }
}
