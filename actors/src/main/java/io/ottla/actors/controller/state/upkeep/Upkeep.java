package io.ottla.actors.controller.state.upkeep;

import io.ottla.actors.controller.state.partition.PartitionRules;
import io.ottla.actors.controller.state.partition.PartitionSweep;
import io.ottla.actors.controller.state.placement.BrokerLoads;
import io.ottla.actors.controller.state.placement.KnownDisks;
import io.ottla.actors.controller.state.upkeep.SelfHealing.Brokers;
import io.ottla.actors.metadata.MetadataEvent;
import io.ottla.actors.metadata.MetadataImage;
import io.ottla.actors.metadata.MetadataReplay;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The controller's periodic work. It keeps only broker absences and the time of its last run. The rest is in the
 * metadata, so a new controller resumes the work.
 */
public final class Upkeep {
    /** Brokers that are away for less are not worth a word: a cluster that starts has none at first. */
    private static final long TELL_AFTER_MS = 60_000;

    private final UpkeepSettings settings;
    private final PartitionRules defaults;
    private final BrokerLoads loads;
    private final SelfHealing healing;
    private final LeaderBalance balance;
    private final AbsenceBook absences = new AbsenceBook();
    private Optional<Look> lastHealing = Optional.empty();
    private Optional<Long> lastBalanceMs = Optional.empty();
    private Optional<String> blockedDecommission = Optional.empty();

    /** What healing was decided on: the same once more gives nothing new. */
    private record Look(MetadataImage image, Brokers brokers, KnownDisks disks) {
        boolean repeats(Look earlier) {
            return image.hasPlacementOf(earlier.image)
                    && brokers.equals(earlier.brokers)
                    && disks.equals(earlier.disks);
        }
    }

    public Upkeep(UpkeepSettings settings, PartitionRules defaults, BrokerLoads loads) {
        this.loads = loads;
        this.settings = settings;
        this.defaults = defaults;
        healing = new SelfHealing(defaults);
        balance = new LeaderBalance(defaults);
    }

    /**
     * What is to be done now.
     *
     * @param answering the brokers whose processes answer
     * @param nowMs a clock that never goes back
     */
    public List<MetadataEvent> tend(MetadataImage image, Set<Integer> answering, long nowMs) {
        absences.observe(image, answering, nowMs);
        blockedDecommission = BlockedDecommission.why(image, absences.goneFor(TELL_AFTER_MS), loads.disks());
        List<MetadataEvent> events = new ArrayList<>(heal(image));
        if (settings.balanceLeaders() && isTimeToBalance(nowMs)) {
            events.addAll(balance.round(MetadataReplay.replay(image, events)));
        }
        return events;
    }

    /** Why lost or drained replicas are not replaced, for an operator; nothing while they are, or would be. */
    public Optional<String> whyHealingIsPaused() {
        Set<Integer> missed = absences.missedFor(TELL_AFTER_MS);
        return missed.isEmpty()
                ? blockedDecommission
                : Optional.of(
                        "half of the brokers are gone, so that the network may be to blame: start brokers " + missed
                                + ", or take those that will not come again out of the cluster with 'ottla cluster"
                                + " decommission ID'");
    }

    private List<MetadataEvent> heal(MetadataImage image) {
        long afterMs = settings.healAfterMs(image);
        boolean healsLost = afterMs > 0 && !absences.isPaused();
        Brokers brokers = new Brokers(
                healsLost ? absences.goneFor(afterMs) : Set.of(), healsLost ? absences.backFor(afterMs) : Set.of());
        Look look = new Look(image, brokers, loads.disks());
        if (lastHealing.filter(look::repeats).isPresent()) {
            return List.of();
        }
        lastHealing = Optional.of(look);
        List<MetadataEvent> events = new ArrayList<>(settleEligible(image));
        events.addAll(healing.plan(MetadataReplay.replay(image, events), brokers, loads.disks()));
        return events;
    }

    /**
     * While a partition has eligible replicas its high watermark stands. If so few need to be in sync now that it could
     * go on (another node is the controller, with another default), they are forgotten.
     */
    private List<MetadataEvent> settleEligible(MetadataImage image) {
        return new PartitionSweep(image, defaults)
                .every(partition -> partition.hasLeader() && !partition.elr().isEmpty(), draft -> draft);
    }

    private boolean isTimeToBalance(long nowMs) {
        if (lastBalanceMs.isEmpty()) {
            lastBalanceMs = Optional.of(nowMs);
            return false;
        }
        boolean due = nowMs - lastBalanceMs.get() >= settings.balanceEveryMs();
        if (due) {
            lastBalanceMs = Optional.of(nowMs);
        }
        return due;
    }
}
