package io.ottla.mirror.link;

import static java.util.Objects.requireNonNull;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.DispatcherSelector;
import akka.actor.typed.Props;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import io.ottla.mirror.job.JobActor;
import io.ottla.mirror.job.Problems;
import io.ottla.mirror.job.Sample;
import io.ottla.parts.MirrorState;
import io.ottla.parts.PartContext;
import io.ottla.parts.Trouble;
import io.ottla.parts.stall.Stall;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** Supervises one {@link Keeper} for each link of the cluster. */
final class Keepers implements AutoCloseable {
    /** A thread for each keeper, so that a slow source delays neither other links nor the broker. */
    private static final String OWN_THREAD = "akka.io.pinned-dispatcher";

    /** The states in which a partition does not copy, although nobody has asked for that. */
    private static final Set<MirrorState> BROKEN = EnumSet.of(
            MirrorState.SOURCE_LOST,
            MirrorState.SOURCE_CHANGED,
            MirrorState.FAILED,
            MirrorState.DIVERGED,
            MirrorState.GAP,
            MirrorState.STALE);

    private final PartContext node;
    private final KeeperClients clients;
    private final NodeStalls nodeStalls;
    private final Map<String, Running> running = new ConcurrentHashMap<>();
    private final ActorRef<Wanted> supervisor;

    private record Wanted(Set<String> links) {}

    private record Running(
            ActorRef<JobActor.Step> actor, Problems problems, LinkStalls stalls, PromotedTopics promoted) {}

    Keepers(PartContext node, NodeStalls nodeStalls) {
        this.node = node;
        this.nodeStalls = nodeStalls;
        clients = new KeeperClients(node);
        Behavior<Wanted> behavior = Behaviors.receive(this::adjust);
        supervisor = node.system().systemActorOf(behavior, "ottla-link-keepers", Props.empty());
    }

    void keep(Set<String> links) {
        supervisor.tell(new Wanted(links));
    }

    private Behavior<Wanted> adjust(ActorContext<Wanted> context, Wanted wanted) {
        for (String link : List.copyOf(running.keySet())) {
            if (!wanted.links().contains(link)) {
                context.stop(requireNonNull(running.remove(link)).actor());
                nodeStalls.remove(link);
            }
        }
        for (String link : wanted.links()) {
            if (!running.containsKey(link)) {
                Problems problems = new Problems("Link " + link);
                LinkStalls stalls = nodeStalls.add(link);
                PromotedTopics promoted = new PromotedTopics(clients);
                var keeper = JobActor.create(
                        "keeper", problems, () -> new Keeper(link, node, clients, problems, stalls, promoted));
                running.put(
                        link,
                        new Running(
                                context.spawnAnonymous(keeper, DispatcherSelector.fromConfig(OWN_THREAD)),
                                problems,
                                stalls,
                                promoted));
            }
        }
        return Behaviors.same();
    }

    List<Sample> samples() {
        List<Sample> samples = LinkMetrics.samples(node.mirrors().progress());
        running.forEach((link, keeper) -> samples.add(new Sample(
                "ottla_mirror_problems",
                Map.of("link", link),
                keeper.problems().current().size())));
        running.forEach((link, keeper) -> samples.add(new Sample(
                "ottla_mirror_stalled_seconds",
                Map.of("link", link),
                keeper.stalls().seconds(System.currentTimeMillis()))));
        running.forEach((link, keeper) -> keeper.promoted()
                .offsets()
                .forEach((topic, offsets) -> samples.add(new Sample(
                        "ottla_mirror_left_behind_records",
                        Map.of("link", link, "topic", topic),
                        offsets.doubleValue()))));
        return samples;
    }

    /** The stalls and problems of the links that this node keeps, and the broken partitions that it leads. */
    List<Trouble> troubles() {
        List<Trouble> troubles = new ArrayList<>();
        running.forEach((link, keeper) -> {
            Map<String, Stall> stalls = keeper.stalls().current();
            stalls.forEach((subject, stall) ->
                    troubles.add(new Trouble(Trouble.LINK, link, subject + ": " + stall.reason(), stall.sinceMs())));
            keeper.problems().current().forEach((subject, reason) -> {
                if (!stalls.containsKey(subject)) {
                    troubles.add(new Trouble(Trouble.LINK, link, subject + ": " + reason));
                }
            });
        });
        node.mirrors().progress().stream()
                .filter(one -> BROKEN.contains(one.state()))
                .forEach(one -> troubles.add(new Trouble(
                        Trouble.LINK, one.link(), one.topic() + "-" + one.partition() + " is " + one.state())));
        return troubles;
    }

    @Override
    public void close() {
        clients.close();
        keep(Set.of());
    }
}
