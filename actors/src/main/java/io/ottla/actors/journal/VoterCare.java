package io.ottla.actors.journal;

import io.ottla.actors.journal.state.Replication;
import io.ottla.actors.journal.state.VoterAt;
import io.ottla.actors.journal.state.VoterCandidate;
import io.ottla.actors.journal.state.VoterPlan;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the voters as the {@link VoterPlan} wants them, one step at a time. How long a broker has been gone is counted while
 * this controller is active.
 */
final class VoterCare {
    private static final Logger log = LoggerFactory.getLogger(VoterCare.class);
    private static final long LEARN_WITHIN_MS = 15_000;
    private static final long ANSWER_WITHIN_MS = 5_000;
    private static final long AVOID_FOR_MS = 60_000;

    private final UUID here;
    private final Supplier<VoterRules> rules;

    private final Map<UUID, Long> goneSinceMs = new HashMap<>();
    private final Map<UUID, Long> avoidUntilMs = new HashMap<>();
    private final Map<Integer, Long> unregisteredSinceMs = new HashMap<>();
    private List<VoterCandidate> candidates = List.of();
    private Set<Integer> decommissioned = Set.of();
    private long learningSinceMs;
    private @Nullable Question question;

    /** The round of messages that these future voters must answer, with the entries up to {@code index}. */
    private record Question(List<VoterAt> voters, long round, long index, long atMs) {}

    /**
     * Care for the voters of one session.
     *
     * @param here the folder of this node's voter
     * @param rules may change while the session goes on
     */
    VoterCare(UUID here, Supplier<VoterRules> rules) {
        this.here = here;
        this.rules = rules;
    }

    /** These are the registered brokers now. */
    void candidates(List<VoterCandidate> registered, long nowMs) {
        candidates = registered;
        goneSinceMs
                .keySet()
                .removeIf(id ->
                        registered.stream().noneMatch(one -> one.directoryId().equals(id) && !one.live()));
        registered.stream()
                .filter(one -> !one.live())
                .forEach(gone -> goneSinceMs.putIfAbsent(gone.directoryId(), nowMs));
    }

    /** These nodes shall not vote, and no others. */
    void decommission(Set<Integer> nodeIds) {
        decommissioned = nodeIds;
    }

    /** Takes the next step, if one is due and possible. */
    void step(Replication replication, long nowMs) {
        if (!replication.mayChangeVoters()) {
            return;
        }
        List<VoterAt> voters = replication.voters().voters();

        if (candidates.isEmpty() && decommissioned.isEmpty()) {
            return;
        }
        avoidUntilMs.values().removeIf(until -> until <= nowMs);
        List<Integer> stuck = replication.stuckVoters(nowMs);
        List<VoterPlan.Standing> standings = candidates.stream()
                .map(candidate -> new VoterPlan.Standing(
                        candidate.beside(voters, stuck),
                        nowMs - goneSinceMs.getOrDefault(candidate.directoryId(), nowMs)))
                .toList();
        VoterRules now = rules.get();
        Optional<VoterPlan.Step> step = new VoterPlan(now.most(), now.replaceAfterMs(), here)
                .next(
                        voters,
                        standings,
                        leaving(voters, now.replaceAfterMs(), nowMs),
                        Set.copyOf(avoidUntilMs.keySet()));
        if (step.isEmpty()) {
            replication.teach(Optional.empty(), nowMs);
        } else if (step.get() instanceof VoterPlan.Learn learn) {
            learn(replication, learn.learner(), nowMs);
        } else if (step.get() instanceof VoterPlan.Change change) {
            change(replication, change.voters(), nowMs);
        }
    }

    /** Nodes that are decommissioned, and voters that have been registered by no broker for as long as would replace them. */
    private Set<Integer> leaving(List<VoterAt> voters, long replaceAfterMs, long nowMs) {
        Set<Integer> leaving = new HashSet<>(decommissioned);
        Set<Integer> registered =
                candidates.stream().map(VoterCandidate::nodeId).collect(Collectors.toSet());
        unregisteredSinceMs.keySet().removeIf(registered::contains);
        for (VoterAt voter : voters) {
            if (!registered.contains(voter.nodeId())) {
                long sinceMs = unregisteredSinceMs.computeIfAbsent(voter.nodeId(), id -> nowMs);
                if (replaceAfterMs > 0 && nowMs - sinceMs >= replaceAfterMs) {
                    leaving.add(voter.nodeId());
                }
            }
        }
        return leaving;
    }

    private void learn(Replication replication, VoterAt next, long nowMs) {
        if (!replication.learner().equals(Optional.of(next))) {
            log.info("node {} is copying the metadata journal to become a voter", next.nodeId());
            learningSinceMs = nowMs;
            replication.teach(Optional.of(next), nowMs);
        } else if (replication.learnerIsCaughtUp()) {
            ArrayList<VoterAt> more = new ArrayList<>(replication.voters().voters());
            more.add(next);
            if (change(replication, more, nowMs)) {
                replication.teach(Optional.empty(), nowMs);
            }
        } else if (nowMs - learningSinceMs > LEARN_WITHIN_MS) {
            avoidUntilMs.put(next.directoryId(), nowMs + AVOID_FOR_MS);
        }
    }

    /**
     * Changes the voters once a majority of the new ones has answered a question that came after the cause (safety rule Q9). A voter that
     * hangs counts as live until it is fenced. Returns whether they have changed.
     */
    private boolean change(Replication replication, List<VoterAt> voters, long nowMs) {
        if (voters.size() != replication.voters().voters().size()) {
            Question asked = question;
            if (asked == null || !asked.voters().equals(voters) || nowMs - asked.atMs() > ANSWER_WITHIN_MS) {
                asked = new Question(voters, replication.confirm(nowMs), replication.commitIndex(), nowMs);
                question = asked;
            }
            if (!replication.haveAnswered(voters, asked.round(), asked.index())) {
                return false;
            }
        }
        log.info(
                "voters of the metadata journal: {}",
                voters.stream().map(VoterAt::nodeId).toList());
        question = null;
        return replication.changeVoters(voters, nowMs).isPresent();
    }
}
