package io.ottla.mirror.flow;

import static java.util.Objects.requireNonNull;

import akka.actor.typed.ActorSystem;
import io.ottla.mirror.flow.progress.CopyEnd;
import io.ottla.mirror.flow.progress.TopicIds;
import io.ottla.mirror.job.Problems;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRebalanceListener;
import org.apache.kafka.clients.consumer.RoundRobinAssignor;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/** One task: a member of the flow's group on the target, which runs a {@link CopyStream} for its share of the partitions. */
final class CopyJob extends FlowJob implements ConsumerRebalanceListener {
    private static final String NODE = "node";

    private final String name;
    private final ActorSystem<?> system;
    private final boolean cutOff;
    private final Takeover takeover;
    private final StoppedPartitions stopped;
    private final TaskWatch watch;
    private final Circles circles;
    private final AtomicBoolean syncTopicExists = new AtomicBoolean();
    private @Nullable ProgressLog log;
    private String progressTopicId = "";
    private boolean recovered;
    private @Nullable Consumer<byte[], byte[]> member;
    private @Nullable Share share;
    private @Nullable CopyStream stream;
    private Map<TopicPartition, TopicIds> copying = Map.of();
    private Map<TopicPartition, CopyEnd> dueEnds = Map.of();
    private Map<String, TopicDescription> originals = Map.of();
    private boolean besideMirrorMaker;

    CopyJob(Flow flow, String name, ActorSystem<?> system) {
        this(flow, name, system, flow.reach().cutOff().isPresent());
    }

    private CopyJob(Flow flow, String name, ActorSystem<?> system, boolean cutOff) {
        super(flow, TaskWatch.role(flow.settings(), name, cutOff));
        this.cutOff = cutOff;
        this.name = name;
        this.system = system;
        watch = new TaskWatch(flow, name, source, target);
        circles = new Circles(flow, source, target);
        takeover = new Takeover(settings, target);
        stopped = new StoppedPartitions(flow.problems());
    }

    @Override
    void work() {
        flow.reach().interruptibly(() -> {
            if (!leavesWorkToOthers()) {
                copy();
            }
        });
    }

    /** A task whose node is cut off is a member only while the group has no better one. A failure is its way out of the group. */
    private boolean leavesWorkToOthers() {
        Optional<String> reason = flow.reach().cutOff();
        if (reason.isPresent() != cutOff) {
            throw new KafkaException(reason.orElse("this node reaches all brokers again"));
        }
        if (reason.isEmpty()) {
            flow.problems().clear(NODE);
            return false;
        }
        NodeReach.Turn turn = flow.reach().turn();
        boolean standsAside = turn == NodeReach.Turn.STAND_ASIDE;
        flow.problems().report(NODE, reason.get() + (standsAside ? ", so other processes copy" : ""));
        if (standsAside && member != null) {
            throw new KafkaException("another process takes over, because " + reason.get());
        } else if (standsAside) {
            watch.measure(Set.of(), Set.of());
            flow.backlog().works(name, System.currentTimeMillis());
            recovered = true;
        } else if (turn == NodeReach.Turn.WAIT) {
            waitsFor("the group " + settings.taskGroup() + " in " + settings.target);
        }
        return turn != NodeReach.Turn.COPY;
    }

    private void copy() {
        if (member == null) {
            member = join();
        }
        waitsFor("the group " + settings.taskGroup() + " in " + settings.target);
        member.poll(Duration.ofMillis(50));
        if (stream != null && stream.hasEnded()) {
            stopStream();
        }
        Share owned = share;
        if (owned != null && hasElapsed("plan", Duration.ofSeconds(copying.isEmpty() ? 1 : 2))) {
            plan(owned);
        }
    }

    /** Joining the group or starting a stream can succeed each time while every write fails. */
    @Override
    protected boolean hasRecovered() {
        recovered |= stream != null && stream.hasCopied();
        return recovered;
    }

    private void waitsFor(String what) {
        flow.backlog().waits(name, "waits for " + what);
    }

    private Consumer<byte[], byte[]> join() {
        waitsFor(settings.source + " and " + settings.target);
        checkedSourceId();
        besideMirrorMaker = takeover.mirrorMakerRuns();
        target.ensureCompacted(
                settings.progressTopic(), settings.number("offset.storage.partitions", 25), "offset.storage");
        // An eager assignor: every task stops before any task gets its new share.
        Consumer<byte[], byte[]> consumer = target.consumer(Map.of(
                "group.id",
                settings.taskGroup(),
                "group.protocol",
                "classic",
                "partition.assignment.strategy",
                RoundRobinAssignor.class.getName(),
                "session.timeout.ms",
                settings.number("session.timeout.ms", 10_000),
                "heartbeat.interval.ms",
                1000,
                "metadata.max.age.ms",
                5000));
        consumer.subscribe(List.of(settings.progressTopic()), this);
        return consumer;
    }

    private void plan(Share owned) {
        boolean refresh = isDue("refresh.topics", 2);
        Set<String> known = originals.keySet();
        waitsFor(settings.source);
        originals = stream == null || refresh ? source.topics(flow.rules()::copies) : source.topics(known::contains);
        measure(owned);
        ensureSyncTopic();
        waitsFor(settings.target);
        Map<TopicPartition, TopicIds> wanted = partitions(owned);
        Set<String> circling = circles.among(originals, hasElapsed("circles", Duration.ofSeconds(30)));
        wanted.keySet().removeIf(partition -> circling.contains(partition.topic()));
        ProgressLog progress = followProgress();
        boolean restart = !owned.slots().isEmpty()
                && (stream == null || !wanted.equals(copying) || watch.hasLostRecords(dueEnds));
        // A marker follows its commit a little later, so the next round looks for it.
        dueEnds = stream == null ? Map.of() : stream.copyEnds();
        // Asked before the join and after it, so that all tasks of a generation act on the same answer.
        if (restart || hasElapsed("takeover", Duration.ofSeconds(3))) {
            if (takeover.mirrorMakerRuns() != besideMirrorMaker) {
                throw new KafkaException("MirrorMaker has started or stopped, so the tasks divide the work again");
            }
            watch.compareSelections();
        }
        if (restart) {
            stopStream();
            waitsFor("a transaction and the progress in " + settings.target);
            stream = new CopyStream(
                    new CopyPlan(
                            flow,
                            owned,
                            wanted,
                            checkedSourceId(),
                            besideMirrorMaker,
                            stopped,
                            progress,
                            syncTopicExists),
                    system);
            copying = wanted;
            if (owned.slots().contains(0)) {
                flow.leaders().add(name);
            }
        } else {
            recovered |= watch.isCaughtUp(copying.keySet());
        }
        if (hasRecovered() || !flow.problems().current().containsKey(name)) {
            flow.backlog().works(name, System.currentTimeMillis());
        }
    }

    private void measure(Share owned) {
        Set<TopicPartition> all = new HashSet<>();
        Set<TopicPartition> withLeader = new HashSet<>();
        originals.forEach((topic, original) -> original.partitions().forEach(info -> {
            TopicPartition partition = new TopicPartition(topic, info.partition());
            if (owned.owns(partition) && all.add(partition) && Cluster.hasLeader(original, info.partition())) {
                withLeader.add(partition);
            }
        }));
        watch.measure(all, withLeader);
    }

    /** Records are copied without syncs, as by MirrorMaker. */
    private void ensureSyncTopic() {
        if (settings.flag("emit.offset-syncs.enabled", true) && hasElapsed("syncs", Duration.ofSeconds(30))) {
            String subject = "topic " + flow.rules().syncTopic();
            try {
                syncCluster().ensureCompacted(flow.rules().syncTopic(), 1, "offset-syncs.topic");
                syncTopicExists.set(true);
                flow.problems().clear(subject);
            } catch (KafkaException e) {
                syncTopicExists.set(false);
                flow.problems()
                        .report(
                                subject,
                                "group offsets are not translated: " + Problems.describe(e)
                                        + ", or change offset-syncs.topic.location");
            }
        }
    }

    private ProgressLog followProgress() {
        ProgressLog open = log;
        if (open == null) {
            target.keepCompacted(settings.progressTopic(), flow.problems());
            open = new ProgressLog(flow.rules().settings, target);
            log = open;
        }
        open.follow();
        return open;
    }

    /** The share's partitions that have a leader in both clusters, with their topic ids. */
    private Map<TopicPartition, TopicIds> partitions(Share owned) {
        Set<String> names = originals.keySet().stream()
                .map(topic -> flow.rules().remote(topic))
                .collect(Collectors.toSet());
        Map<String, TopicDescription> copies =
                target.topics(topic -> names.contains(topic) || topic.equals(settings.progressTopic()));
        progressTopicId = sameTopic(copies, settings.progressTopic(), progressTopicId);
        Map<TopicPartition, TopicIds> wanted = new HashMap<>();
        originals.forEach((topic, original) -> {
            TopicDescription copy = copies.get(flow.rules().remote(topic));
            for (int i = 0;
                    copy != null
                            && i
                                    < Math.min(
                                            original.partitions().size(),
                                            copy.partitions().size());
                    i++) {
                TopicPartition partition = new TopicPartition(topic, i);
                if (!owned.owns(partition) || stopped.contains(partition)) {
                    continue;
                }
                if (Cluster.hasLeader(original, i) && Cluster.hasLeader(copy, i)) {
                    wanted.put(partition, new TopicIds(Cluster.topicId(original), Cluster.topicId(copy)));
                    flow.problems().clear("leader of " + partition);
                } else {
                    flow.problems().report("leader of " + partition, "waiting for a leader in both clusters");
                }
            }
        });
        return wanted;
    }

    @Override
    public void onPartitionsAssigned(Collection<TopicPartition> slots) {
        Consumer<byte[], byte[]> consumer = requireNonNull(member);
        consumer.pause(slots);
        slots.forEach(slot -> consumer.seek(slot, 0));
        int total = consumer.partitionsFor(settings.progressTopic()).size();
        if (total == 0) {
            throw new KafkaException("topic " + settings.progressTopic() + " does not exist yet");
        }
        Share assigned = new Share(
                slots.stream().map(TopicPartition::partition).sorted().toList(), total, consumer.groupMetadata());
        share = besideMirrorMaker ? assigned.besideMirrorMaker() : assigned;
    }

    @Override
    public void onPartitionsRevoked(Collection<TopicPartition> slots) {
        share = null;
        stopStream();
    }

    private void stopStream() {
        flow.leaders().remove(name);
        if (stream != null) {
            stream.close();
            recovered |= stream.hasCopied();
            stream = null;
        }
        copying = Map.of();
        dueEnds = Map.of();
    }

    @Override
    public void close() {
        stopStream();
        super.close();
    }
}
