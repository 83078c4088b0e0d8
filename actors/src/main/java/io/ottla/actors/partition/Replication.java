package io.ottla.actors.partition;

import io.ottla.actors.controller.Controller.MirrorReport;
import io.ottla.actors.partition.state.Brokers;
import java.util.function.Consumer;

/**
 * How a replica reaches the others of its partition.
 *
 * @param leaders the feeds from the leaders it follows
 * @param proposals to the controller, of who is in sync
 * @param brokers what is known of the brokers that its followers are on
 * @param sources to the clusters that mirrors copy
 * @param reports to the controller, of the state of mirrors
 * @param tiering to tiered storage
 */
public record Replication(
        LeaderFeeds leaders,
        IsrProposals proposals,
        Brokers brokers,
        SourceFeeds sources,
        Consumer<MirrorReport> reports,
        Tiering tiering) {
    /** Of a node that is alone. */
    public static final Replication ALONE = new Replication(LeaderFeeds.NONE, IsrProposals.NONE, new Brokers() {
        @Override
        public boolean mayBeInSync(int brokerId, long brokerEpoch) {
            return false;
        }

        @Override
        public boolean isAlive(int brokerId) {
            return false;
        }
    });

    /** For a node without mirrors and tiered topics. */
    public Replication(LeaderFeeds leaders, IsrProposals proposals, Brokers brokers) {
        this(leaders, proposals, brokers, SourceFeeds.NONE, report -> {}, Tiering.NONE);
    }
}
