package io.ottla.actors.controller.state.upkeep;

import io.ottla.actors.controller.state.partition.PartitionRules;
import io.ottla.actors.controller.state.partition.PartitionSweep;
import io.ottla.actors.metadata.MetadataEvent;
import io.ottla.actors.metadata.MetadataImage;
import io.ottla.actors.metadata.MetadataReplay;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The controller's periodic work that moves no replica. It keeps only when it last ran, so a new controller resumes the work. */
public final class Upkeep {
    private final UpkeepSettings settings;
    private final PartitionRules defaults;
    private final LeaderBalance balance;
    private final StoreHandOver handOver = new StoreHandOver();
    private MetadataImage settled = MetadataImage.EMPTY;
    private Optional<Long> lastBalanceMs = Optional.empty();

    public Upkeep(UpkeepSettings settings, PartitionRules defaults) {
        this.settings = settings;
        this.defaults = defaults;
        balance = new LeaderBalance(defaults);
    }

    /**
     * What is to be done now.
     *
     * @param nowMs a clock that never goes back
     */
    public List<MetadataEvent> tend(MetadataImage image, long nowMs) {
        List<MetadataEvent> events = new ArrayList<>(settleEligible(image));
        events.addAll(handOver.round(MetadataReplay.replay(image, events), defaults, nowMs));
        if (settings.balanceLeaders() && isTimeToBalance(nowMs)) {
            events.addAll(balance.round(MetadataReplay.replay(image, events)));
        }
        return events;
    }

    /**
     * While a partition has eligible replicas its high watermark stands. If so few need to be in sync now that it could
     * go on (another node is the controller, with another default), they are forgotten.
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
