package io.ottla.multinode.operator;

import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.function.Consumer;

/**
 * One thing that an operator does to a whole cluster of three, or that happens to it. An act ends with three running nodes.
 * Where the cluster cannot go on by itself, the act asserts what the cluster says, and does that.
 */
enum Act {
    KILL(Pace.SLOW, ProcessActs::kill),
    PAUSE(Pace.QUICK, ProcessActs::pause),
    PAUSE_CONTROLLER(Pace.SLOW, ProcessActs::pauseController),
    STARVE(Pace.SLOW, ProcessActs::starve),
    REMOVE_FOLDER(Pace.QUICK, DiskActs::removeFolder),
    REMOVE_FOLDER_OF_LAST_LEADER(Pace.SLOW, DiskActs::removeFolderOfLastLeader),
    MOUNT_LATE(Pace.SLOW, VolumeActs::mountLate),
    REPLACE_VOLUME(Pace.SLOW, VolumeActs::replace),
    REPLACE_DISK(Pace.SLOW, DiskActs::replaceDisk),
    REPLACE_MACHINE(Pace.QUICK, DiskActs::replaceMachine),
    LOSE_JOURNAL(Pace.QUICK, DiskActs::loseJournal),
    MOVE_ONE(Pace.QUICK, AddressActs::moveOne),
    MOVE_ALL(Pace.SLOW, AddressActs::moveAll),
    SWAP_TWO(Pace.SLOW, AddressActs::swapTwo),
    START_STRANGER(Pace.SLOW, AddressActs::startStranger),
    DECOMMISSION_AND_UNDO(Pace.SLOW, SizeActs::decommissionAndUndo),
    SHRINK_AND_GROW(Pace.SLOW, SizeActs::shrinkAndGrow),
    GROW_AND_SHRINK(Pace.SLOW, SizeActs::growAndShrink);

    private final Pace pace;

    private final Consumer<Scene> steps;

    /** CI has time for the quick acts only. */
    private enum Pace {
        QUICK,
        SLOW
    }

    Act(Pace pace, Consumer<Scene> steps) {
        this.pace = pace;
        this.steps = steps;
    }

    /** The acts of a list such as {@code pause,move-all}. */
    static List<Act> named(String names) {
        return Arrays.stream(names.split(",", -1))
                .map(name -> Arrays.stream(values())
                        .filter(act -> act.toString().equals(name.strip()))
                        .findFirst()
                        .orElseThrow(() -> new IllegalArgumentException(
                                "there is no act '" + name + "'; choose from " + Arrays.toString(values()))))
                .toList();
    }

    boolean isQuick() {
        return pace == Pace.QUICK;
    }

    void perform(Scene scene) {
        steps.accept(scene);
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
