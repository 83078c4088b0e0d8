package io.ottla.actors.controller.state.balance;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A broker while a plan is made. Its counts include the moves that run or are planned. */
final class BrokerModel {
    final int id;

    /** Its position among the brokers of the model. */
    final int index;

    /** The same number for all brokers of a rack. A broker without a rack counts to the assumed one, or has one to itself. */
    final int rack;

    /** Whether it is active, stays in the cluster and has a current report. Only such brokers give and take. */
    final boolean usable;

    /** Whether it tells no rack although others do. */
    boolean lacksRack;

    /** Whether it is unfenced and stays in the cluster. */
    boolean active;

    boolean reported;

    /** Whether its version sends no reports. */
    boolean older;

    /** Whether its reports have been missing for longer than a busy broker's do. */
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

    /** The directory with the most room for a repair; null if it has none. */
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

    /** The largest replica that it may take; negative if it takes none. */
    long room() {
        DirectoryModel best = emptiest();
        return usable && best != null ? best.room() : -1;
    }
}
