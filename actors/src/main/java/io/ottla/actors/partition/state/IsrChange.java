package io.ottla.actors.partition.state;

import java.util.List;

/**
 * The ISR that a leader proposes (KIP-497).
 *
 * @param leaderEpoch the proposing leader's epoch
 * @param partitionEpoch the partition epoch that the proposal is based on
 * @param isr the proposed members; a leader that leaves itself out asks that one of them is elected
 */
public record IsrChange(int leaderEpoch, int partitionEpoch, List<InSync> isr) {
    public IsrChange {
        isr = List.copyOf(isr);
    }

    /** Whether the replica is among those proposed. */
    public boolean includes(int brokerId) {
        return isr.stream().anyMatch(member -> member.brokerId() == brokerId);
    }

    /** A proposed member, with the broker epoch of its last fetch, or -1 if that is unknown. */
    public record InSync(int brokerId, long brokerEpoch) {}
}
