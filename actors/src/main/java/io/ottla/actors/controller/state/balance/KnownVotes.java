package io.ottla.actors.controller.state.balance;

import io.ottla.actors.controller.Controller;
import io.ottla.actors.journal.state.VoterAt;
import io.ottla.actors.journal.state.VoterCandidate;
import io.ottla.actors.journal.state.VoterPlan;
import io.ottla.actors.metadata.MetadataImage;
import io.ottla.actors.remote.NodeAddress;
import java.util.List;
import java.util.Set;
import java.util.UUID;

/**
 * The voters of the metadata journal. The metadata image does not contain them.
 *
 * @param voters their node ids; empty while they are unknown
 * @param stuck the voters that fail to store entries
 * @param most {@code ottla.metadata.voters}
 */
public record KnownVotes(List<Integer> voters, List<Integer> stuck, int most) implements Controller.Internal {
    /** The value until the voters are known. */
    public static final KnownVotes NONE = new KnownVotes(List.of(), List.of(), 1);

    /** The voters once the {@link VoterPlan} has done all it can with the brokers that run now. A voter that cannot leave is among them. */
    List<Integer> after(MetadataImage image, Set<Integer> leaving) {
        List<VoterPlan.Standing> brokers = image.brokers().values().stream()
                .map(broker -> new VoterCandidate(
                        broker.id(),
                        folder(broker.id()),
                        NodeAddress.UNKNOWN,
                        broker.rack(),
                        !broker.fenced() && !stuck.contains(broker.id())))
                .map(candidate -> new VoterPlan.Standing(candidate, 0))
                .toList();
        List<VoterAt> now = voters.stream()
                .map(id -> new VoterAt(id, folder(id), NodeAddress.UNKNOWN))
                .toList();
        return new VoterPlan(most, 0, folder(image.controllerId()))
                .outcome(now, brokers, leaving).stream().map(VoterAt::nodeId).toList();
    }

    private static UUID folder(int nodeId) {
        return new UUID(0, nodeId);
    }
}
