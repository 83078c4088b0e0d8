package io.ottla.actors.journal.state;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * Chooses the voters (safety rules Q6, Q9): one with up to two registered brokers, three with more, and five with five or
 * more if configured. It spreads them over the racks, changes one at a time, adds before it removes, and removes none that the majority needs.
 *
 * @param mostVoters at most so many: 3 or 5
 * @param replaceAfterMs a voter is replaced when it has been gone for so long; 0 for never
 * @param here this node's folder: the writer's own voter is not the one to give up
 */
public record VoterPlan(int mostVoters, long replaceAfterMs, UUID here) {
    private static final int FEW = 3;
    private static final int MANY = 5;

    /**
     * A registered broker as the plan sees it.
     *
     * @param goneMs for how long it has been gone; 0 if it is live
     */
    public record Standing(VoterCandidate candidate, long goneMs) {}

    /** What to do next. */
    public sealed interface Step {}

    /** Feed this node until it has what the voters have, then add it. */
    public record Learn(VoterAt learner) implements Step {}

    /** Change the voters to these, which differ by one at most. */
    public record Change(List<VoterAt> voters) implements Step {}

    /**
     * The next step; nothing if the voters are as they should be.
     *
     * @param registered the registered brokers
     * @param decommissioned nodes that shall vote no more
     * @param avoid folders that could not be fed lately
     */
    public Optional<Step> next(
            List<VoterAt> voters, List<Standing> registered, Set<Integer> decommissioned, Set<UUID> avoid) {
        List<Standing> brokers = registered.stream()
                .filter(standing ->
                        !decommissioned.contains(standing.candidate().nodeId()))
                .toList();
        Optional<Step> moved = moved(voters, brokers);
        if (moved.isPresent()) {
            return moved;
        }
        int target = votersFor(brokers.size(), mostVoters);
        List<VoterAt> leaving = voters.stream()
                .filter(voter -> decommissioned.contains(voter.nodeId()) || isLeaving(voter, brokers))
                .toList();
        VoterRacks racks = new VoterRacks(
                voters.stream().filter(voter -> !leaving.contains(voter)).toList(), brokers);
        Optional<VoterCandidate> spare = spare(voters, leaving, brokers, racks, avoid);
        boolean tooFew = voters.size() - leaving.size() < target;
        if (tooFew && voters.size() <= target && spare.isPresent()) {
            return spare.map(candidate -> new Learn(candidate.asVoter()));
        }
        Optional<Step> fewer = surplus(voters, leaving, registered, decommissioned, racks, target)
                .map(gone -> without(voters, gone))
                .filter(rest -> hasLiveMajority(rest, registered))
                .findFirst()
                .map(Change::new);
        // A voter that restarts keeps its vote, so none may be away when one is added that another makes way for.
        boolean whole = leaving.isEmpty() && voters.size() % 2 == 1 && live(voters, registered) == voters.size();
        return fewer.or(() -> spare.filter(candidate -> whole && racks.isImprovedBy(candidate))
                .map(candidate -> new Learn(candidate.asVoter())));
    }

    /** The voters after all steps, if no broker comes or goes meanwhile. */
    public List<VoterAt> outcome(List<VoterAt> voters, List<Standing> registered, Set<Integer> decommissioned) {
        List<VoterAt> now = voters;
        for (Optional<Step> step = next(now, registered, decommissioned, Set.of());
                step.isPresent();
                step = next(now, registered, decommissioned, Set.of())) {
            now = step.get() instanceof Learn learn
                    ? Stream.concat(now.stream(), Stream.of(learn.learner())).toList()
                    : ((Change) step.get()).voters();
        }
        return now;
    }

    private static boolean hasLiveMajority(List<VoterAt> voters, List<Standing> registered) {
        return live(voters, registered) > voters.size() / 2;
    }

    private static long live(List<VoterAt> voters, List<Standing> registered) {
        return voters.stream().filter(voter -> isLive(voter, registered)).count();
    }

    private static boolean isLive(VoterAt voter, List<Standing> registered) {
        return find(voter, registered)
                .filter(standing -> standing.candidate().live())
                .isPresent();
    }

    /** How many voters so many brokers call for. */
    public static int votersFor(long brokers, int mostVoters) {
        if (brokers >= MANY && mostVoters >= MANY) {
            return MANY;
        }
        return brokers >= FEW && mostVoters >= FEW ? FEW : 1;
    }

    /** A voter that is reached elsewhere now is the same voter. */
    private static Optional<Step> moved(List<VoterAt> voters, List<Standing> brokers) {
        List<VoterAt> now = new ArrayList<>();
        for (VoterAt voter : voters) {
            now.add(find(voter, brokers)
                    .map(standing -> standing.candidate().asVoter())
                    .orElse(voter));
        }
        return now.equals(voters) ? Optional.empty() : Optional.of(new Change(now));
    }

    /** A broker that has been gone for long, or whose folder was lost; not one that has yet to register. */
    private boolean isLeaving(VoterAt voter, List<Standing> brokers) {
        boolean folderIsLost = brokers.stream()
                .map(Standing::candidate)
                .anyMatch(candidate -> candidate.nodeId() == voter.nodeId()
                        && !candidate.directoryId().equals(voter.directoryId()));
        return folderIsLost || find(voter, brokers).filter(this::isGoneForLong).isPresent();
    }

    private boolean isGoneForLong(Standing standing) {
        return replaceAfterMs > 0 && standing.goneMs() >= replaceAfterMs;
    }

    /** The node of a lost folder comes first, then the rack with the fewest votes, then the lowest number. */
    private static Optional<VoterCandidate> spare(
            List<VoterAt> voters, List<VoterAt> leaving, List<Standing> brokers, VoterRacks racks, Set<UUID> avoid) {
        Comparator<VoterCandidate> order = Comparator.comparing((VoterCandidate candidate) ->
                        leaving.stream().noneMatch(voter -> voter.nodeId() == candidate.nodeId()))
                .thenComparingInt(racks::crowdingAt)
                .thenComparingInt(VoterCandidate::nodeId);
        return brokers.stream()
                .map(Standing::candidate)
                .filter(VoterCandidate::live)
                .filter(candidate -> !avoid.contains(candidate.directoryId()))
                .filter(candidate ->
                        voters.stream().noneMatch(voter -> voter.directoryId().equals(candidate.directoryId())))
                .min(order);
    }

    /**
     * Who may go, the best choice first: one that leaves, if it was replaced or cannot be; else one too many of an even number, which is no
     * safer than one less.
     */
    private Stream<VoterAt> surplus(
            List<VoterAt> voters,
            List<VoterAt> leaving,
            List<Standing> registered,
            Set<Integer> decommissioned,
            VoterRacks racks,
            int target) {
        boolean tooMany = voters.size() > target;
        Comparator<VoterAt> deadFirst = Comparator.comparing(voter -> isLive(voter, registered));
        List<VoterAt> due = leaving.stream()
                .filter(voter -> tooMany || decommissioned.contains(voter.nodeId()))
                .sorted(deadFirst)
                .toList();
        if (!due.isEmpty() || !tooMany || voters.size() % 2 == 1) {
            return due.stream();
        }
        return voters.stream()
                .filter(voter -> !voter.directoryId().equals(here))
                .sorted(deadFirst
                        .thenComparing(racks::votesBeside, Comparator.reverseOrder())
                        .thenComparing(VoterAt::nodeId, Comparator.reverseOrder()));
    }

    private static Optional<Standing> find(VoterAt voter, List<Standing> brokers) {
        return brokers.stream()
                .filter(standing -> standing.candidate().directoryId().equals(voter.directoryId()))
                .findFirst();
    }

    private static List<VoterAt> without(List<VoterAt> voters, VoterAt gone) {
        return voters.stream().filter(voter -> !voter.equals(gone)).toList();
    }
}
