package io.ottla.actors.membership.state;

import io.ottla.actors.journal.state.KnownVoters;
import io.ottla.actors.journal.state.VoterAt;
import io.ottla.actors.remote.NodeAddress;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;

/**
 * Decides whether a node that was quarantined or reported as a non-member has been removed (safety rule M4). That needs
 * a majority of the newest voters to be in a cluster without this incarnation, or to be permanently cut off from it.
 *
 * <p>Not thread-safe. Times are milliseconds of a clock that never goes back.
 */
public final class Exclusion {
    private static final long FRESH_MS = 3_000;

    private final Map<UUID, Word> words = new HashMap<>();
    private final Set<NodeAddress> quarantiners = new HashSet<>();
    private KnownVoters newest;

    /** A doubt, with the newest voters that this node knows of. */
    public Exclusion(KnownVoters voters) {
        this.newest = voters;
    }

    private record Word(int nodeId, boolean withoutMe, long atMs) {}

    /** Who is to be asked. */
    public List<VoterAt> voters() {
        return newest.voters();
    }

    /**
     * A voter told where it stands.
     *
     * @param withoutMe whether it is up in a cluster that does not have this incarnation
     * @param known the newest voters it knows of
     */
    public void said(int nodeId, UUID directoryId, boolean withoutMe, KnownVoters known, long nowMs) {
        if (known.isNewerThan(newest)) {
            newest = known;
        }
        words.put(directoryId, new Word(nodeId, withoutMe, nowMs));
    }

    /** The node at this address has quarantined this one. */
    public void quarantinedBy(NodeAddress address) {
        if (newest.voters().stream().anyMatch(voter -> voter.address().equals(address))) {
            quarantiners.add(address);
        }
    }

    /** Whether a majority is without this incarnation: says so, or cannot say anything to this node any more. */
    public boolean isCertain(long nowMs, QuarantinedPeers quarantinedPeers) {
        forgetOldWords(nowMs);
        long without = newest.voters().stream()
                .filter(voter -> quarantinedPeers.holds(voter.address()) || saysWithoutMe(voter))
                .count();
        return without >= newest.majority();
    }

    /**
     * Whether a majority needs the voters that have gone on without this incarnation, and would have one with them. Then nobody has a
     * majority until this node restarts. Ask when the voters have had time to answer.
     *
     * @param ownDirectory the id of this node's folder, by which it may be a voter
     */
    public boolean blocksMajority(long nowMs, QuarantinedPeers quarantinedPeers, UUID ownDirectory) {
        forgetOldWords(nowMs);
        int with = 0;
        int without = 0;
        for (VoterAt voter : newest.voters()) {
            // A voter that this node has downed may be dead.
            if (saysWithoutMe(voter)
                    || (quarantiners.contains(voter.address()) && quarantinedPeers.holds(voter.address()))) {
                without++;
            } else if (voter.directoryId().equals(ownDirectory) || wordOf(voter).isPresent()) {
                with++;
            }
        }
        return with < newest.majority() && with + without >= newest.majority();
    }

    private void forgetOldWords(long nowMs) {
        words.values().removeIf(word -> nowMs - word.atMs() > FRESH_MS);
    }

    private boolean saysWithoutMe(VoterAt voter) {
        return wordOf(voter).filter(Word::withoutMe).isPresent();
    }

    private Optional<Word> wordOf(VoterAt voter) {
        return Optional.ofNullable(words.get(voter.directoryId())).filter(word -> word.nodeId() == voter.nodeId());
    }
}
