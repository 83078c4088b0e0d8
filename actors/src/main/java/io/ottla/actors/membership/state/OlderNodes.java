package io.ottla.actors.membership.state;

import io.ottla.actors.journal.state.KnownVoters;
import io.ottla.actors.journal.state.VoterAt;
import io.ottla.actors.remote.NodeAddress;
import io.ottla.limits.level.Capability;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Decides whether a node may take part in a cluster that an older version may run below {@link Capability#OLDEST_LEVEL} (safety rule
 * M15). The first controller of this version migrates such a cluster, and there is no way back.
 *
 * <p>Not thread-safe. Times are milliseconds of a clock that never goes back.
 */
public final class OlderNodes {
    /** The level that a node reports until it serves. */
    public static final int LEVEL_UNKNOWN = -1;

    /** What an operator does about a cluster whose level is too low for a rolling upgrade. */
    public static final String REMEDY =
            "stop all nodes, then start them with this version; the cluster migrates to format level "
                    + Capability.OLDEST_LEVEL + " by itself";

    /** So long a migration waits for an address that neither answers nor refuses connections. An older node there may be busy. */
    static final long SILENCE_MS = 20_000;

    private static final int MOST_NODES = 1_000;

    private final long sinceMs;
    private final Map<NodeAddress, Answer> answers = new HashMap<>();
    private final Map<NodeAddress, Long> absentAtMs = new HashMap<>();
    private boolean hasSupportedLevel;

    /** What the node does next. */
    public sealed interface Verdict {}

    /** It goes on. */
    public record Proceed() implements Verdict {}

    /** It asks again. */
    public record Await(String why) implements Verdict {}

    /** It ends. */
    public record Refuse(String why) implements Verdict {}

    /**
     * What a node of the cluster has said.
     *
     * @param reads the highest level that it reads; 0 from 0.4.0 and older
     * @param level the cluster's level or {@link #LEVEL_UNKNOWN}; 0 from 0.1.0 and older
     */
    public record Answer(NodeAddress address, int nodeId, int reads, int level, long atMs) {
        boolean isOlder() {
            return reads < Capability.NEWEST_LEVEL;
        }
    }

    /** Begins to listen now. */
    public OlderNodes(long nowMs) {
        this.sinceMs = nowMs;
    }

    /** Notes an answer. A level never goes down, so one that suffices settles the question for good. */
    public void heard(Answer answer) {
        hasSupportedLevel |= answer.level() >= Capability.OLDEST_LEVEL;
        if (answers.size() < MOST_NODES) {
            answers.put(answer.address(), answer);
        }
    }

    /** Notes that no node of this cluster is at that address. */
    public void absent(NodeAddress address, long nowMs) {
        answers.remove(address);
        if (absentAtMs.size() < MOST_NODES) {
            absentAtMs.put(address, nowMs);
        }
    }

    /** Whether a node with new folders may form a cluster with those that answer, or ask them for admission. */
    public Verdict ofNewNode(long nowMs) {
        return hasSupportedLevel
                ? new Proceed()
                : older(nowMs - Joining.FRESH_MS).orElseGet(Proceed::new);
    }

    /**
     * Whether a node may open folders that do not show a supported level. Unless another node reports such a level, that takes a majority
     * of the voters on this version, and no older node.
     *
     * @param contacts every other address where a node of the cluster may be
     * @param voters the newest voters that are known; none in a folder that has never heard of them
     */
    public Verdict ofOldFolders(int ownId, Set<NodeAddress> contacts, KnownVoters voters, long nowMs) {
        if (hasSupportedLevel) {
            return new Proceed();
        }
        Optional<Verdict> older = older(nowMs - SILENCE_MS);
        if (older.isPresent()) {
            return older.get();
        }
        Set<Integer> missing =
                new TreeSet<>(voters.voters().stream().map(VoterAt::nodeId).toList());
        missing.remove(ownId);
        since(nowMs - Joining.FRESH_MS).forEach(answer -> missing.remove(answer.nodeId()));
        if (voters.voters().size() - missing.size() < voters.majority() && !contacts.isEmpty()) {
            return new Await("most voters must run this version before the data is opened; no answer from "
                    + (missing.isEmpty() ? contacts : "the voters " + missing));
        }
        Set<NodeAddress> silent = new TreeSet<>(contacts);
        since(nowMs - Joining.FRESH_MS).forEach(answer -> silent.remove(answer.address()));
        silent.removeIf(address -> absentAtMs.getOrDefault(address, Long.MIN_VALUE) >= nowMs - Joining.FRESH_MS);
        return silent.isEmpty() || nowMs - sinceMs >= SILENCE_MS
                ? new Proceed()
                : new Await("an older version may still run at " + silent + "; no answer yet");
    }

    /** An older node that does not serve yet may belong to a rolling upgrade, so it is no reason to refuse. */
    private Optional<Verdict> older(long fromMs) {
        return since(fromMs)
                .filter(Answer::isOlder)
                .max(Comparator.comparingInt(Answer::level).thenComparing(Answer::address))
                .map(node -> node.level() == LEVEL_UNKNOWN
                        ? new Await("the node at " + node.address()
                                + " runs an older version of Ottla and does not serve yet;"
                                + " if it never does, start it with this version")
                        : new Refuse("the node at " + node.address()
                                + " runs an older version of Ottla below format level " + Capability.OLDEST_LEVEL
                                + ", so this node cannot run beside it and has changed nothing: " + REMEDY));
    }

    private Stream<Answer> since(long fromMs) {
        return answers.values().stream().filter(answer -> answer.atMs() >= fromMs);
    }
}
