package io.ottla.console.monitor;

import io.ottla.console.monitor.Diagnosis.Problem;
import io.ottla.parts.Trouble;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;

/** Turns the troubles of the nodes into problems: one for each thing in trouble, with its oldest reason. */
public final class TroubleProblems {
    static final int MAX_OF_A_KIND = 10;

    /** The kinds that are about a node. The others are about something that several nodes may report. */
    private static final Set<String> OF_A_NODE = Set.of(Trouble.SECURITY, Trouble.NOT_READY, Trouble.UNKNOWN);

    private static final Comparator<Reported> OLDEST_FIRST =
            Comparator.comparing(one -> Objects.requireNonNullElse(one.trouble().sinceMs(), Long.MAX_VALUE));

    private record Reported(int node, Trouble trouble) {
        String subject() {
            return OF_A_NODE.contains(trouble.kind())
                    ? node + " " + trouble.name() + " " + trouble.reason()
                    : trouble.name();
        }
    }

    private TroubleProblems() {}

    /** The problems in these samples. Troubles that are not visible are left out. */
    public static List<Problem> of(Map<Integer, NodeSample> samples, Predicate<Trouble> visible) {
        Map<String, Map<String, List<Reported>>> byKind = new TreeMap<>();
        new TreeMap<>(samples)
                .forEach((node, sample) -> sample.troubles().stream()
                        .filter(visible)
                        .map(trouble -> new Reported(node, trouble))
                        .forEach(one -> byKind.computeIfAbsent(one.trouble().kind(), kind -> new TreeMap<>())
                                .computeIfAbsent(one.subject(), subject -> new ArrayList<>())
                                .add(one)));
        List<Problem> problems = new ArrayList<>();
        for (Map<String, List<Reported>> ofKind : byKind.values()) {
            List<Problem> all =
                    ofKind.values().stream().map(TroubleProblems::problem).toList();
            problems.addAll(all.subList(0, Math.min(all.size(), MAX_OF_A_KIND)));
            if (all.size() > MAX_OF_A_KIND) {
                Problem next = all.get(MAX_OF_A_KIND);
                problems.add(new Problem(
                                next.severity(),
                                next.message() + " (the first of " + (all.size() - MAX_OF_A_KIND) + " more like these)",
                                next.remedy())
                        .at(next.page(), null));
            }
        }
        return problems;
    }

    private static Problem problem(List<Reported> reported) {
        Reported oldest = Collections.min(reported, OLDEST_FIRST);
        Trouble trouble = oldest.trouble();
        Problem worded = wording(trouble, String.valueOf(oldest.node()));
        String more = reported.size() > 1 ? " (and " + (reported.size() - 1) + " more)" : "";
        String reason = "Reason: " + trouble.reason().replaceFirst("[.]$", "") + more + ". ";
        return new Problem(
                worded.severity(),
                worded.message(),
                (reason + worded.remedy()).strip(),
                null,
                trouble.sinceMs(),
                worded.page(),
                worded.name());
    }

    /** The severity of its problem. */
    public static String severity(Trouble trouble) {
        return wording(trouble, "").severity();
    }

    /** A newer node may report a kind that this one does not know. */
    private static Problem wording(Trouble trouble, String node) {
        String kind = trouble.kind();
        String name = trouble.name();
        return switch (kind) {
            case Trouble.CONNECTOR ->
                new Problem(
                                Diagnosis.CRITICAL,
                                "Connector " + name + " does not work",
                                "Remove the cause, then restart it if it stays failed.")
                        .at("connectors", name);
            case Trouble.FLOW ->
                new Problem(
                                Diagnosis.CRITICAL,
                                "Flow " + name + " is in trouble on node " + node,
                                "Remove the cause; the flow goes on by itself.")
                        .at("mirrors", null);
            case Trouble.LINK ->
                new Problem(
                                Diagnosis.CRITICAL,
                                "Link " + name + " is in trouble",
                                "Its status has the state of each topic.")
                        .at("mirrors", name);
            case Trouble.APPLICATION ->
                new Problem(
                                Diagnosis.WARNING,
                                "Stream application " + name + " does not process on node " + node,
                                "If this lasts, see its log.")
                        .at("streams", name);
            case Trouble.LAG ->
                new Problem(
                                Diagnosis.WARNING,
                                "The lag of group " + name + " only grows",
                                trouble.reason().contains(LagGrowth.HOT)
                                        ? "More consumers cannot help. Look at that partition's consumer, or spread its keys."
                                        : "Start or add consumers, or delete the group if it is unused.")
                        .at("groups", name);
            case Trouble.QUEUE ->
                new Problem(
                                Diagnosis.CRITICAL,
                                "The queue " + name + " has no workers",
                                "Start workers, or delete the group if it is unused.")
                        .at("groups", name);
            case Trouble.DEAD_LETTERS ->
                new Problem(
                                Diagnosis.WARNING,
                                "The queue " + name + " has dead letters",
                                "'ottla group redrive' lists them, and gives them back or dismisses them.")
                        .at("groups", name);
            case Trouble.TRANSACTION ->
                new Problem(
                                Diagnosis.WARNING,
                                "An open transaction blocks " + name,
                                "Let its producer end it, or abort it.")
                        .at("transactions", null);
            case Trouble.SCHEDULE ->
                new Problem(
                                Diagnosis.CRITICAL,
                                "Scheduled records for " + name + " are not delivered",
                                "They are kept. Remove the cause, or cancel them; 'ottla scheduled list' shows them.")
                        .at("topics", null);
            case Trouble.SECURITY ->
                new Problem(Diagnosis.WARNING, "The security of node " + node + " needs attention", "")
                        .at("nodes", node);
            case Trouble.SETTINGS ->
                new Problem(
                                Diagnosis.WARNING,
                                "The nodes of the part " + name + " have unequal settings",
                                "Give all of them the same values.")
                        .at("nodes", node);
            case Trouble.NOT_READY ->
                new Problem(
                                Diagnosis.WARNING,
                                "The part " + name + " of node " + node + " is not ready",
                                "If this lasts, see the node's log.")
                        .at("nodes", node);
            case Trouble.UNKNOWN ->
                new Problem(
                                Diagnosis.WARNING,
                                "Node " + node + " cannot tell the state of its " + name,
                                "If this lasts, see the node's log.")
                        .at("nodes", node);
            default ->
                new Problem(Diagnosis.WARNING, "Node " + node + " reports " + kind + " " + name, "See the node's log.");
        };
    }
}
