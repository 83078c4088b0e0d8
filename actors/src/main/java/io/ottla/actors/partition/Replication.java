package io.ottla.actors.partition;

import io.ottla.actors.controller.Controller.MirrorReport;
import io.ottla.actors.partition.state.Brokers;
import java.util.function.Consumer;

/**
 * How a replica reaches the others of its partition.
 *
 * @param leaders the feeds from the leaders it follows
 * @param proposals sends ISR proposals to the controller
 * @param brokers what is known of the brokers that its followers are on
 * @param sources the feeds from the clusters that mirrors copy
 * @param reports sends the state of mirrors to the controller
 * @param tiering the access to tiered storage
 */
public record Replication(
        LeaderFeeds leaders,
        IsrProposals proposals,
        Brokers brokers,
        SourceFeeds sources,
        Consumer<MirrorReport> reports,
        Tiering tiering) {
    /** The replication of a node without peers. */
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
