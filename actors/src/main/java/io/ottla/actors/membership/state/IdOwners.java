package io.ottla.actors.membership.state;

import io.ottla.actors.remote.NodeAddress;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * Decides which id a node with new folders gets. An id is free for a replacement once its owner is no member any more, at
 * whatever address the replacement runs (safety rule M9).
 *
 * <p>Not thread-safe. Times are milliseconds of a clock that never goes back.
 */
public final class IdOwners {
    /** Within this time a killed member is seen to be gone, and a node that was admitted has joined. */
    static final long OWNER_TIMEOUT_MS = 3_000;

    private static final int KEPT_MAX = 1_000;

    private final Map<Integer, Owner> owners = bounded();
    private final Map<UUID, Long> contestedSinceMs = bounded();

    /** A node, by its address and its quorum folder. */
    public record Claimant(NodeAddress address, UUID directoryId) {}

    private record Owner(Claimant node, long heardMs) {}

    /**
     * What the asked member knows of the cluster.
     *
     * @param registered the address of each registered broker, unless a later one has taken that over
     * @param members the addresses of all members
     * @param unreachable those of them that do not answer
     */
    public record View(Map<Integer, NodeAddress> registered, Set<NodeAddress> members, Set<NodeAddress> unreachable) {}

    /** What becomes of a request for an id. */
    public sealed interface Outcome {}

    /** The node has this id. */
    public record Admit(int nodeId) implements Outcome {}

    /** The id belongs to the running member at this address. */
    public record Refuse(int nodeId, NodeAddress owner) implements Outcome {}

    /** It is not known yet whether the id's owner runs; the node asks again. */
    public record Wait() implements Outcome {}

    /** A node of the cluster has said that it has this id. No other can be at its address. */
    public void heard(int nodeId, Claimant node, long nowMs) {
        owners.entrySet().removeIf(other -> other.getValue().node().address().equals(node.address()));
        owners.put(nodeId, new Owner(node, nowMs));
    }

    /**
     * Whether the node that last spoke from this address has another id. The metadata cannot tell: it keeps a broker's former address
     * until the controller has stored the change.
     */
    public boolean isTakenOver(NodeAddress address, int nodeId) {
        return owners.entrySet().stream()
                .anyMatch(owner -> owner.getKey() != nodeId
                        && owner.getValue().node().address().equals(address));
    }

    /** A node asks for any id. It gets none of these. */
    public Admit any(Claimant asking, Set<Integer> taken, long nowMs) {
        Set<Integer> all = new HashSet<>(taken);
        all.addAll(owners.keySet());
        int nodeId = owners.entrySet().stream()
                .filter(entry -> entry.getValue().node().directoryId().equals(asking.directoryId()))
                .map(Map.Entry::getKey)
                .findFirst()
                .orElseGet(() -> NodeIds.lowestFree(all));
        return admit(nodeId, asking, nowMs);
    }

    /** A node asks for this id. */
    public Outcome wanted(int nodeId, Claimant asking, View view, long nowMs) {
        Optional<Owner> known = Optional.ofNullable(owners.get(nodeId))
                .filter(owner -> !owner.node().directoryId().equals(asking.directoryId()))
                .filter(owner -> !owner.node().address().equals(asking.address()));
        Optional<NodeAddress> member = Stream.concat(
                        known.map(owner -> owner.node().address()).stream(),
                        Stream.ofNullable(view.registered().get(nodeId)))
                .filter(address -> view.members().contains(address) && !address.equals(asking.address()))
                .filter(address -> !isTakenOver(address, nodeId))
                .findFirst();
        if (member.isPresent() && !view.unreachable().contains(member.get())) {
            long sinceMs = contestedSinceMs.computeIfAbsent(asking.directoryId(), folder -> nowMs);
            if (nowMs - sinceMs < OWNER_TIMEOUT_MS) {
                return new Wait();
            }
            // The refused node ends. Its next start has the same folder, and gets its time again.
            contestedSinceMs.remove(asking.directoryId());
            return new Refuse(nodeId, member.get());
        }
        contestedSinceMs.remove(asking.directoryId());
        boolean joining = known.filter(owner -> nowMs - owner.heardMs() < OWNER_TIMEOUT_MS)
                .isPresent();
        return member.isPresent() || joining ? new Wait() : admit(nodeId, asking, nowMs);
    }

    private Admit admit(int nodeId, Claimant node, long nowMs) {
        heard(nodeId, node, nowMs);
        return new Admit(nodeId);
    }

    private static <K, V> Map<K, V> bounded() {
        return new LinkedHashMap<>() {
            private static final long serialVersionUID = 1L;

            @Override
            protected boolean removeEldestEntry(Map.Entry<K, V> eldest) {
                return size() > KEPT_MAX;
            }
        };
    }
}
