package io.ottla.coordinators.group;

import io.ottla.coordinators.group.state.Group;
import io.ottla.coordinators.group.state.GroupListing;
import io.ottla.coordinators.group.state.GroupPhase;
import io.ottla.coordinators.runtime.EntityJournal;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Writes the turning points in a group's life to the log, and counts its rebalances. */
final class GroupJournal implements EntityJournal {
    private static final Logger LOG = LoggerFactory.getLogger(GroupJournal.class);

    private final Group group;
    private final RebalanceCounts rebalances;
    private String state;
    private int epoch;

    GroupJournal(Group group, RebalanceCounts rebalances) {
        this.rebalances = rebalances;
        this.group = group;
        this.state = group.state();
        this.epoch = group.generationId();
    }

    @Override
    public void noteChanges() {
        String now = group.state();
        if (now.equals(state) && group.generationId() == epoch) {
            return;
        }
        String kind = group.listing().kind();
        if (kind.equals(GroupListing.CLASSIC) ? now.equals(GroupPhase.STABLE.label()) : group.generationId() > epoch) {
            rebalances.add(kind);
        }
        state = now;
        epoch = group.generationId();
        if (state.equals(GroupPhase.PREPARING_REBALANCE.label())) {
            LOG.info(
                    "rebalancing: group={} generation={} members={} reason=\"{}\"",
                    group.id(),
                    epoch,
                    group.size(),
                    group.rebalanceReason());
        } else {
            LOG.info("group={} generation={} state={} members={}", group.id(), epoch, state, group.size());
        }
    }
}
