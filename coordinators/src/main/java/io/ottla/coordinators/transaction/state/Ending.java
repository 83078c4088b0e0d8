package io.ottla.coordinators.transaction.state;

/**
 * One commit or abort in progress, compared by identity. The next transaction may have the same producer and epoch, and
 * must not receive this one's late replies.
 */
public final class Ending {
    Ending() {}
}
