package io.ottla.actors.controller.singleton;

import io.ottla.actors.journal.state.VoterCandidate;
import io.ottla.actors.metadata.BrokerImage;
import io.ottla.actors.metadata.DrainedBrokers;
import io.ottla.actors.metadata.MetadataImage;
import io.ottla.actors.remote.NodeAddress;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

/** Notifies the journal when the candidate voters or the voters to remove change. */
final class VoterDuty {
    /** With so many left, a broker that is unregistered gives its vote up at once. With fewer, its replacement is awaited for a while. */
    private static final int ENOUGH_BROKERS = 3;

    private final Consumer<List<VoterCandidate>> candidates;
    private final Consumer<Set<Integer>> decommission;
    private Set<Integer> decommissioned = Set.of();
    private List<VoterCandidate> told = List.of();

    /**
     * A duty that nobody has been told of yet.
     *
     * @param candidates is told the registered brokers
     * @param decommission is told all that shall not vote, whenever that changes
     */
    VoterDuty(Consumer<List<VoterCandidate>> candidates, Consumer<Set<Integer>> decommission) {
        this.candidates = candidates;
        this.decommission = decommission;
    }

    /** This is the metadata now. */
    void follow(MetadataImage image) {
        Set<Integer> leaving = new HashSet<>(DrainedBrokers.of(image));
        // A decommission ends by unregistering the broker, which may be before its vote has moved.
        decommissioned.stream().filter(id -> !image.brokers().containsKey(id)).forEach(leaving::add);
        if (image.brokers().size() >= ENOUGH_BROKERS) {
            told.stream()
                    .map(VoterCandidate::nodeId)
                    .filter(id -> !image.brokers().containsKey(id))
                    .forEach(leaving::add);
        }
        if (!leaving.equals(decommissioned)) {
            decommissioned = Set.copyOf(leaving);
            decommission.accept(decommissioned);
        }
        List<VoterCandidate> registered = image.brokers().values().stream()
                .filter(broker -> !broker.control().equals(NodeAddress.UNKNOWN))
                .sorted(Comparator.comparingInt(BrokerImage::id))
                .map(broker -> new VoterCandidate(
                        broker.id(), broker.quorumDirectoryId(), broker.control(), broker.rack(), !broker.fenced()))
                .toList();
        if (!registered.equals(told)) {
            told = registered;
            candidates.accept(registered);
        }
    }
}
