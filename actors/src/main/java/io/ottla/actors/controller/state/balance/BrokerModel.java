package io.ottla.actors.controller.state.balance;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A broker while a plan is made. Its counts include the moves that run or are planned. */
final class BrokerModel {
    final int id;

    /** Its position among the brokers of the model. */
    final int index;

    /**
     * The number of the broker's rack. A broker without a rack gets that of the largest rack, or its own if no broker has a rack.
     */
    final int rack;

    /** Whether the broker is {@link #active} and has a current report. Balancing moves replicas only between such brokers. */
    final boolean usable;

    /** Whether the broker has no rack although other brokers do. */
    boolean lacksRack;

    /** Whether the broker is unfenced, not in controlled shutdown and not decommissioned. */
    boolean active;

    /** Whether an operator has moved replicas away from it, so that it gets none. */
    boolean vacated;

    boolean reported;

    /** Whether its reports have been missing for longer than high load would explain. */
    boolean silentForLong;

    /** The sum of its partitions' weights. */
    long weight;

    final List<DirectoryModel> directories = new ArrayList<>();

    /** The replicas that it had when the plan began. */
    final List<ReplicaModel> held = new ArrayList<>();

    int replicas;
    int leaders;

    BrokerModel(int id, int index, int rack, boolean usable) {
        this.id = id;
        this.index = index;
        this.rack = rack;
        this.usable = usable;
    }

    /** The directory with the most room; null if it has none. */
    @Nullable
    DirectoryModel emptiest() {
        DirectoryModel best = null;
        for (DirectoryModel directory : directories) {
            if (best == null || directory.room() > best.room()) {
                best = directory;
            }
        }
        return best;
    }

    /** The directory with the most room for a replica that healing adds; null if the broker has reported none. */
    @Nullable
    DirectoryModel roomiestForRepair(boolean mayPassMark) {
        DirectoryModel best = null;
        for (DirectoryModel directory : directories) {
            if (best == null || directory.roomForRepair(mayPassMark) > best.roomForRepair(mayPassMark)) {
                best = directory;
            }
        }
        return best;
    }

    /** The size in bytes of the largest replica that balancing may move here; negative if the broker takes none. */
    long room() {
        DirectoryModel best = emptiest();
        return usable && !vacated && best != null ? best.room() : -1;
    }
}
