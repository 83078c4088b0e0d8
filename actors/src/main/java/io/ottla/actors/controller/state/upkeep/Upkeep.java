package io.ottla.actors.controller.state.upkeep;

import io.ottla.actors.controller.state.partition.PartitionRules;
import io.ottla.actors.controller.state.partition.PartitionSweep;
import io.ottla.actors.metadata.MetadataEvent;
import io.ottla.actors.metadata.MetadataImage;
import io.ottla.actors.metadata.MetadataReplay;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The controller's periodic work that moves no replica. It derives the work from the metadata, so a new controller resumes it. */
public final class Upkeep {
    private final UpkeepSettings settings;
    private final PartitionRules defaults;
    private final LeaderBalance balance;
    private final PinnedLeaders pinned;
    private final StoreHandOver handOver = new StoreHandOver();
    private MetadataImage settled = MetadataImage.EMPTY;
    private Optional<Long> lastBalanceMs = Optional.empty();

    public Upkeep(UpkeepSettings settings, PartitionRules defaults) {
        this.settings = settings;
        this.defaults = defaults;
        balance = new LeaderBalance(defaults);
        pinned = new PinnedLeaders(defaults);
    }

    /**
     * The events of the work that is due now.
     *
     * @param nowMs a clock that never goes back
     */
    public List<MetadataEvent> tend(MetadataImage image, long nowMs) {
        List<MetadataEvent> events = new ArrayList<>(settleEligible(image));
        events.addAll(handOver.round(MetadataReplay.replay(image, events), defaults, nowMs));
        events.addAll(pinned.round(MetadataReplay.replay(image, events)));
        if (settings.balanceLeaders() && isTimeToBalance(nowMs)) {
            events.addAll(balance.round(MetadataReplay.replay(image, events)));
        }
        return events;
    }

    /**
     * Clears the ELR of partitions whose ISR has min.insync.replicas. An ELR is valid only while the high watermark cannot advance. The
     * minimum can fall without an event, when a node with a lower default becomes the controller.
     */
    private List<MetadataEvent> settleEligible(MetadataImage image) {
        if (image.hasPlacementOf(settled)) {
            return List.of();
        }
        settled = image;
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
