package io.ottla.multinode.faults;

import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;

/**
 * One thing that an operator does to a whole cluster, or that happens to it. Most acts are about one node, their victim.
 *
 * <p>A <em>lasting</em> act begins a {@link Fault}, which the round ends, so two of them can overlap. A <em>scripted</em> act
 * takes all its steps itself, and ends with running nodes. Where the cluster cannot go on by itself, it asserts what the cluster
 * says, and does that.
 */
enum Act {
    KILL(lasting(ProcessActs::kill)),
    STOP(lasting(ProcessActs::stop)),
    PAUSE(lasting(ProcessActs::pause)),
    KILL_TWO(scripted(ProcessActs::killTwo)),
    KILL_ALL(scripted(ProcessActs::killAll)),
    PAUSE_ALL(scripted(ProcessActs::pauseAll)),
    PAUSE_BELOW_MINIMUM(scripted(ProcessActs::pauseBelowMinimum)),
    PAUSE_BESIDE_START(scripted(ProcessActs::pauseBesideStart)),
    ROLL(scripted(ProcessActs::roll)),
    STORM(scripted(ProcessActs::storm)),
    STARVE(scripted(ProcessActs::starve)),

    REMOVE_FOLDER(scripted(LossActs::removeFolder)),
    REMOVE_FOLDER_OF_LAST_LEADER(scripted(LossActs::removeFolderOfLastLeader)),
    REPLACE_DISK(scripted(LossActs::replaceDisk)),
    REPLACE_MACHINE(scripted(LossActs::replaceMachine)),
    LOSE_JOURNAL(scripted(LossActs::loseJournal)),
    RECOVER_JOURNAL(scripted(DisasterActs::recoverJournal), Need.RAISED_LEVEL),
    RESTORE_BACKUP(scripted(DisasterActs::restoreBackup), Need.RAISED_LEVEL),
    MOUNT_LATE(scripted(VolumeActs::mountLate)),
    REPLACE_VOLUME(scripted(VolumeActs::replace)),

    MOVE_ONE(scripted(AddressActs::moveOne)),
    START_OLD_COPY(scripted(AddressActs::startOldCopy)),
    MOVE_ALL(scripted(AddressActs::moveAll)),
    SWAP_TWO(scripted(AddressActs::swapTwo)),
    START_STRANGER(scripted(AddressActs::startStranger)),
    DECOMMISSION_AND_UNDO(scripted(SizeActs::decommissionAndUndo)),
    SHRINK_AND_GROW(scripted(SizeActs::shrinkAndGrow), Need.EQUAL_NODES),
    GROW_AND_SHRINK(scripted(SizeActs::growAndShrink)),
    DECOMMISSION_BESIDE_FAULT(scripted(SizeActs::decommissionBesideFault)),
    RETIRE_AS_IN_KAFKA(scripted(SizeActs::retireAsInKafka), Need.RAISED_LEVEL),
    LOSE_RACK(scripted(SizeActs::loseRack)),

    CUT_OFF(lasting(NetworkActs::cutOff), Need.NETWORK),
    CUT_ONE_WAY(lasting(NetworkActs::cutOneWay), Need.NETWORK),
    CUT_PAIR(lasting(NetworkActs::cutPair), Need.NETWORK),
    CUT_LAST_COPY(scripted(NetworkActs::cutLastCopyFromController), Need.NETWORK),
    RESTART_BRIDGE(scripted(NetworkActs::cutPairAndRestartBridge), Need.NETWORK),
    CUT_FROM_CONTROLLER(lasting(NetworkActs::cutFromController), Need.NETWORK),
    CUT_KAFKA_PORT(lasting(NetworkActs::cutKafkaPort), Need.NETWORK),
    CUT_NODE_PORT(lasting(NetworkActs::cutNodePort), Need.NETWORK),
    BLACK_HOLE(lasting(NetworkActs::blackHole), Need.NETWORK),

    HANG_LOG_DIR(lasting(DiskActs::hangLogDir), Need.DISKS),
    HANG_DATA(lasting(DiskActs::hangData), Need.DISKS),
    HANG_SEGMENT(scripted(DiskActs::hangSegment), Need.DISKS),
    FAIL_WRITES(lasting(DiskActs::failWrites), Need.DISKS),
    FAIL_READS(lasting(DiskActs::failReads), Need.DISKS),
    FAIL_SEGMENT(scripted(DiskActs::failSegment), Need.DISKS),
    FAIL_JOURNAL(scripted(DiskActs::failJournal), Need.DISKS),
    FILL_DISK(lasting(DiskActs::fill), Need.DISKS),
    FILL_ALL_DISKS(scripted(FullDiskActs::fillAll), Need.DISKS),
    SLOW_DISK(lasting(DiskActs::slowDown), Need.DISKS),
    POWER_OFF(lasting(PowerActs::one), Need.DISKS),
    POWER_OFF_AND_KILL(scripted(PowerActs::oneAndKillOthers), Need.DISKS),
    POWER_OFF_AFTER_MOVE(scripted(PowerActs::afterMove), Need.DISKS),
    POWER_OFF_ALL(scripted(PowerActs::all), Need.DISKS),
    POWER_OFF_ALL_LOSE_ONE(scripted(PowerActs::allAndLoseOne), Need.DISKS, Need.RAISED_LEVEL, Need.EQUAL_NODES),

    STOP_STORE(scripted(StoreActs::stop), Need.STORE),
    CUT_STORE(scripted(StoreActs::cut), Need.STORE, Need.NETWORK, Need.RAISED_LEVEL),
    HANG_OBJECTS(scripted(RelayActs::hang), Need.STORE, Need.RAISED_LEVEL),
    LOSE_OBJECTS(scripted(RelayActs::lose), Need.STORE, Need.RAISED_LEVEL),
    DAMAGE_OBJECTS(scripted(RelayActs::damage), Need.STORE, Need.RAISED_LEVEL),
    ELECT_UNCLEANLY(scripted(StoreActs::electUncleanly), Need.STORE),
    RESTORE_IN_PLACE(scripted(StoreActs::restoreInPlace), Need.STORE, Need.RAISED_LEVEL),

    REMOVE_SEGMENT(scripted(DamageActs::removeSegment)),
    SHORTEN_SEGMENT(scripted(DamageActs::shortenSegment)),
    FLIP_BIT(scripted(DamageActs::flipBit)),
    ZERO_BLOCK(scripted(DamageActs::zeroBlock)),
    DAMAGE_ALL(scripted(DamageActs::damageAll)),

    DROP_TEMPORARY_FILES(scripted(HabitActs::dropTemporaryFiles), Need.DISKS, Need.RAISED_LEVEL),
    CHANGE_OWNER(scripted(HabitActs::changeOwner), Need.DISKS),
    MOVE_FOLDER(scripted(HabitActs::moveFolder)),
    ADD_FOREIGN_FILES(scripted(HabitActs::addForeignFiles)),
    DELETE_OLD_SEGMENTS(scripted(HabitActs::deleteOldSegments)),
    DELAY_JOBS(scripted(QueueActs::delayJobs), Need.RAISED_LEVEL),
    REPLACE_WORKERS(scripted(QueueActs::replaceWorkers), Need.RAISED_LEVEL),

    UPGRADE(scripted(UpgradeActs::roll)),
    RAISE_LEVEL(scripted(UpgradeActs::raiseLevel));

    private final Steps steps;
    private final Set<Need> needs;

    /** What a {@link Stage} may lack. */
    enum Need {
        NETWORK,
        DISKS,
        /** MinIO. Without it, tiered topics use a directory. */
        STORE,
        /** Any one node can do the work of all loads. */
        EQUAL_NODES,
        RAISED_LEVEL
    }

    private record Steps(boolean lasts, BiFunction<Scene, Integer, Optional<Fault>> take) {}

    Act(Steps steps, Need... needs) {
        this.steps = steps;
        this.needs = Set.of(needs);
    }

    private static Steps lasting(BiFunction<Scene, Integer, Fault> begin) {
        return new Steps(true, begin.andThen(Optional::of));
    }

    private static Steps scripted(BiConsumer<Scene, Integer> script) {
        return new Steps(false, (scene, victim) -> {
            script.accept(scene, victim);
            return Optional.empty();
        });
    }

    /** Those that can happen any number of times, and in any order. */
    static List<Act> faults() {
        return List.copyOf(EnumSet.complementOf(EnumSet.of(UPGRADE, RAISE_LEVEL)));
    }

    boolean lasts() {
        return steps.lasts();
    }

    Set<Need> needs() {
        return needs;
    }

    /** Returns the fault that lasts, if any. */
    Optional<Fault> perform(Scene scene, int victim) {
        return steps.take().apply(scene, victim);
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
