package io.ottla.mirror.link;

import static io.ottla.clients.KafkaResults.result;

import io.ottla.mirror.job.Job;
import io.ottla.mirror.job.Problems;
import io.ottla.mirror.link.admin.Answers;
import io.ottla.mirror.link.admin.Link;
import io.ottla.mirror.link.admin.LinkAdmin;
import io.ottla.mirror.link.admin.Notes;
import io.ottla.mirror.link.groups.GroupSync;
import io.ottla.mirror.link.watch.LeftBehind;
import io.ottla.parts.PartContext;
import io.ottla.parts.stall.StallRule;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.jspecify.annotations.Nullable;

/** The job of one link on one node. It syncs only on the live node that the link's name selects. */
public final class Keeper extends Job {
    public static final String SYNC = "sync";
    private static final Duration CHECK = Duration.ofMillis(500);
    private static final int MAX_PROBLEMS = 100;
    private static final int MAX_REASON_CHARS = 400;

    private final String name;
    private final PartContext node;
    private final KeeperClients clients;
    private final Problems log;
    private final LinkStalls stalls;
    private final PromotedTopics promoted;
    private final LinkMetrics metrics;
    private final Problems warned;
    private @Nullable LinkSync sync;
    private long stallMs = StallRule.DEFAULT_LIMIT_MS;

    Keeper(
            String name,
            PartContext node,
            KeeperClients clients,
            Problems log,
            LinkStalls stalls,
            PromotedTopics promoted) {
        this.promoted = promoted;
        this.name = name;
        this.node = node;
        this.clients = clients;
        this.log = log;
        this.stalls = stalls;
        warned = new Problems("Link " + name);
        metrics = new LinkMetrics(name, node.clusterId());
    }

    static boolean owns(int nodeId, String link, List<Integer> liveNodes) {
        List<Integer> sorted = liveNodes.stream().sorted().toList();
        return !sorted.isEmpty() && sorted.get(Math.floorMod(link.hashCode(), sorted.size())) == nodeId;
    }

    /** Whether an operator waits for the keeper. */
    static boolean hasRequests(Link link) {
        return !Notes.PROMOTE.read(link).isEmpty() || !Notes.SWAP.read(link).isEmpty();
    }

    @Override
    protected void step() {
        if (clients.isClosed() || !hasElapsed("check", CHECK)) {
            return;
        }
        metrics.updateBeans(node.mirrors().progress());
        try {
            syncIfDue();
        } catch (KafkaException e) {
            // The link may have been deleted meanwhile, or the node is stopping.
            if (!(e instanceof UnknownTopicOrPartitionException) && !clients.isClosed()) {
                // The keeper cannot publish this, so only its own node shows it.
                stalls.update(Map.of(SYNC, Answers.reason(e)), System.currentTimeMillis(), stallMs);
                throw e;
            }
        }
    }

    private void syncIfDue() {
        LinkAdmin target = clients.target();
        List<Integer> live = result(target.admin().describeCluster().nodes()).stream()
                .map(Node::id)
                .toList();
        if (!owns(node.peers().ownId(), name, live)) {
            sync = null;
            stalls.clear();
            promoted.clear();
            clients.disconnect(name);
            logChanges(Map.of());
            return;
        }
        Link link = target.link(name);
        stallMs = link.settings().stallMs();
        if (hasElapsed(SYNC, link.settings().interval()) || hasRequests(link)) {
            round(link);
        }
    }

    private void round(Link link) {
        LinkSync running = sync;
        if (running == null) {
            stalls.inherit(LinkStalls.stored(link));
            running = new LinkSync(link, clients, stalls, promoted);
            sync = running;
        }
        Map<String, String> problems = new TreeMap<>();
        try {
            problems.putAll(running.run(link, () -> clients.source(link).checked(link.sourceId())));
            Notes.WARNING.replace(clients.target(), link, shortened(running.warnings(), MAX_PROBLEMS));
            running.warnings().forEach(warned::report);
        } catch (KafkaException e) {
            clients.disconnect(name);
            // A round that fails has mended nothing.
            problems.putAll(Notes.PROBLEM.read(link));
            problems.put(SYNC, Answers.reason(e));
        }
        publish(link, problems);
    }

    /** Stores the problems and stalls with the link, where every node can show them. */
    private void publish(Link link, Map<String, String> found) {
        Map<String, String> stalled = new TreeMap<>();
        // Records that were left behind are no work that stands still.
        Map<String, String> hindering = new TreeMap<>(found);
        hindering.keySet().removeIf(subject -> subject.startsWith(LeftBehind.SUBJECT));
        stalls.update(hindering, System.currentTimeMillis(), stallMs)
                .forEach((subject, stall) -> stalled.put(subject, LinkStalls.note(stall)));
        Map<String, String> problems = shortened(found, MAX_PROBLEMS);
        Notes.PROBLEM.replace(clients.target(), link, problems);
        Notes.STALL.replace(clients.target(), link, shortened(stalled, stalled.size()));
        // A waiting promote is no warning.
        problems.keySet().removeIf(subject -> subject.startsWith(LinkSync.PROMOTE));
        // A number that grows would be logged in every round.
        problems.replaceAll((subject, reason) -> subject.startsWith(LeftBehind.SUBJECT)
                ? "the source has taken records since the promote, which are missing here: see the link's status"
                : reason);
        logChanges(problems);
    }

    /** Keeps the subjects that concern the whole link before those of single topics. */
    private static Map<String, String> shortened(Map<String, String> reasons, int count) {
        Map<String, String> kept = new TreeMap<>();
        reasons.entrySet().stream()
                .sorted(Comparator.comparing(
                        entry -> entry.getKey().contains(" ") && !entry.getKey().equals(GroupSync.HELD)))
                .limit(count)
                .forEach(entry -> kept.put(
                        entry.getKey(),
                        entry.getValue().substring(0, Math.min(entry.getValue().length(), MAX_REASON_CHARS))));
        return kept;
    }

    private void logChanges(Map<String, String> problems) {
        log.current().keySet().stream()
                .filter(subject -> !problems.containsKey(subject))
                .forEach(log::clear);
        problems.forEach(log::report);
    }

    @Override
    public void close() {
        clients.disconnect(name);
        metrics.close();
    }
}
