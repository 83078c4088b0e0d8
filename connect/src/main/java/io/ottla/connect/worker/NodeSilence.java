package io.ottla.connect.worker;

import io.ottla.connect.ipc.Message;
import io.ottla.connect.state.Unit;
import java.util.List;

/**
 * Notices a node that hangs while its worker process lives. The units have moved by then, and their plugins must give up their
 * locks and connections. It counts its own seconds, so a pause of the whole machine is no silence. Thread-safe.
 */
final class NodeSilence {
    private List<Unit> units = List.of();
    private int seconds;

    /** The node has sent a message. */
    synchronized void heard() {
        seconds = 0;
    }

    /** The worker runs these units now. Without any, the node sends no leases. */
    synchronized void runs(List<Unit> assigned) {
        units = assigned;
    }

    /** Counts a second, and returns the units that must end. */
    synchronized List<Unit> tick() {
        return ++seconds >= Message.Lease.SILENCE_SECONDS ? units : List.of();
    }
}
