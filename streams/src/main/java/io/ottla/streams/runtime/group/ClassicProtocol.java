package io.ottla.streams.runtime.group;

import io.ottla.streams.runtime.Instance;
import io.ottla.streams.runtime.restore.LocalState;
import io.ottla.streams.runtime.restore.LocalTask;
import io.ottla.streams.runtime.topics.InternalTopics;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerPartitionAssignor.GroupAssignment;
import org.apache.kafka.clients.consumer.ConsumerPartitionAssignor.GroupSubscription;
import org.apache.kafka.clients.consumer.ConsumerRebalanceListener;
import org.apache.kafka.common.Cluster;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.streams.errors.MissingSourceTopicException;
import org.apache.kafka.streams.errors.TopologyException;
import org.apache.kafka.streams.processor.TaskId;
import org.apache.kafka.streams.processor.assignment.TaskAssignor;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Membership in a classic consumer group, whose leader assigns the tasks. */
final class ClassicProtocol implements MemberProtocol, ConsumerRebalanceListener {
    private static final Logger LOG = LoggerFactory.getLogger(ClassicProtocol.class);
    private static final int SESSION_TIMEOUT_MS = 6000;
    private static final int HEARTBEAT_MS = 500;

    /** How long a member waits for the second rebalance of a move before it asks for it. */
    private static final long HANDOVER_MS = 15_000;

    private final Instance app;
    private final LocalState state;
    private final Membership member;
    private final Optional<TaskAssignor> assignor;
    private final String incarnation = UUID.randomUUID().toString();
    private boolean shutdown;
    private Join.Standing standing = Join.Standing.NEW;

    /** The partition counts that the group had when this member's topics were last found to fit. */
    private @Nullable Map<String, Integer> checkedCounts;

    ClassicProtocol(Instance app, LocalState state, Membership member) {
        this.app = app;
        this.state = state;
        this.member = member;
        assignor = CustomAssignment.load(app.config());
    }

    @Override
    public Consumer<byte[], byte[]> connect(Map<String, Object> settings) {
        settings.put("partition.assignment.strategy", GroupAssignor.class.getName());
        settings.put(GroupAssignor.MEMBERSHIP, this);
        if (Stream.of("session.timeout.ms", "heartbeat.interval.ms", "group.instance.id")
                .noneMatch(settings::containsKey)) {
            settings.put("session.timeout.ms", SESSION_TIMEOUT_MS);
            settings.put("heartbeat.interval.ms", HEARTBEAT_MS);
        }
        return app.clients().getConsumer(settings);
    }

    @Override
    public void requestShutdown() {
        shutdown = true;
    }

    @Override
    public void afterPoll() {
        Answer answer = member.answer();
        if (answer != null && shutdown) {
            member.consumer().enforceRebalance();
        } else if (answer != null && app.time().milliseconds() >= answer.followUpMs()) {
            member.consumer().enforceRebalance("the task assignor asked for another rebalance");
        } else if (answer != null && member.sinceAssignmentMs() > HANDOVER_MS && tasksWait(answer)) {
            member.consumer().enforceRebalance("tasks still wait for other members");
        }
    }

    /**
     * A static member restarts without a rebalance. It then has nothing to give up, and does not rejoin for the second step of a move.
     * And if the leader took its threads for those of two processes, one may keep a standby of a task that another must run.
     */
    private boolean tasksWait(Answer answer) {
        Set<TaskId> active = member.tasks().activeIds();
        return !answer.settled()
                || (active.size() < answer.share().active().size()
                        && state.tasks().stream()
                                .anyMatch(task -> task.phase() == LocalTask.Phase.STANDBY
                                        && answer.share().active().contains(task.id())
                                        && !active.contains(task.id())));
    }

    private static String hash(String text) {
        return UUID.nameUUIDFromBytes(text.getBytes(StandardCharsets.UTF_8)).toString();
    }

    private String fingerprint() {
        List<String> changelogs = app.plan().subtopologies().stream()
                .flatMap(part -> part.changelogs().values().stream())
                .sorted()
                .toList();
        return hash(app.settings().endpoint() + " "
                + Inputs.of(app.plan().subtopologies()).text() + changelogs);
    }

    @SuppressWarnings({"deprecation", "removal"}) // kafka-clients 4.3 has no other way to pass the listener.
    @Override
    public void subscribe() {
        List<String> topics = app.plan().subtopologies().stream()
                .flatMap(part -> part.sourceTopics().stream())
                .toList();
        List<String> patterns = app.plan().subtopologies().stream()
                .flatMap(part -> part.sourcePatterns().stream())
                .map(Patterns::withFlags)
                .toList();
        if (patterns.isEmpty()) {
            member.consumer().subscribe(topics, this);
        } else {
            String any = Stream.concat(topics.stream().map(Pattern::quote), patterns.stream())
                    .collect(Collectors.joining("|"));
            member.consumer().subscribe(Pattern.compile(any), this);
        }
    }

    /** A transaction is committed before joining, while its generation is still valid. */
    Join join() {
        if (app.settings().exactlyOnce() && member.answer() != null) {
            member.guarded(member.tasks()::commit);
        }
        member.beginRebalance();
        Set<TaskId> standby =
                member.tasks().open().stream().map(LocalTask::id).collect(Collectors.toCollection(HashSet::new));
        standby.removeAll(member.tasks().activeIds());
        return new Join(
                app.processId(),
                app.settings().endpoint(),
                Inputs.of(app.plan().subtopologies()),
                shutdown,
                standby,
                offsetSums(),
                fingerprint(),
                incarnation,
                app.config().getClientTags(),
                standing);
    }

    private Map<TaskId, Long> offsetSums() {
        Map<TaskId, Long> sums = state.storedSums();
        for (LocalTask task : state.tasks()) {
            long standing = task.caughtUp() ? Join.CAUGHT_UP : task.positionSum();
            sums.put(task.id(), task.phase() == LocalTask.Phase.RUNNING ? Join.RUNNING : standing);
        }
        return sums;
    }

    GroupAssignment lead(Cluster seen, GroupSubscription group) {
        return new Rebalance(app, seen, group).run(() -> new InternalTopics(app, state).prepare(seen), assignor);
    }

    void receive(Answer received) {
        if (!received.recipient().equals(incarnation) && !received.recipient().equals(fingerprint())) {
            // The coordinator gives a restarted static member the stored answer of its predecessor.
            member.consumer().enforceRebalance("the stored assignment is out of date");
            return;
        }
        member.guarded(() -> {
            switch (received.refusal()) {
                case MISSING_SOURCE -> throw new MissingSourceTopicException(received.reason());
                case TOPOLOGY -> throw new TopologyException(received.reason());
                case SHUTDOWN -> throw new Membership.ApplicationShutdown(received.reason());
                case NONE -> accept(received);
            }
        });
    }

    /** A version that the leader has not checked checks itself, and then tells the leader that it may run. */
    private void accept(Answer received) {
        boolean runs = received.reason().isEmpty();
        boolean topicsExist = received.leaderTopics().equals(internalTopics(app));
        Map<String, Integer> counts = received.taskMap().partitions();
        if ((runs && topicsExist) || counts.equals(checkedCounts) || checkOwnTopics(topicsExist)) {
            if (!runs && standing == Join.Standing.NEW) {
                member.consumer().enforceRebalance("this version is ready to run");
            }
            checkedCounts = counts;
            standing = runs ? Join.Standing.RUNS : Join.Standing.CHECKED;
        } else {
            standing = Join.Standing.NEW;
        }
        member.assign(received);
    }

    /**
     * A broker would otherwise create a missing topic at the first send, with the wrong partitions and settings. Returns false for a
     * member that lacks only an input, because it can run the tasks that it shares with the leader.
     */
    private boolean checkOwnTopics(boolean internalOnesExist) {
        try {
            new InternalTopics(app, state).prepareBesideLeader();
            return true;
        } catch (MissingSourceTopicException e) {
            if (!internalOnesExist) {
                throw e;
            }
            LOG.warn("The version of this instance cannot take over. {}", e.getMessage());
            return false;
        }
    }

    /** A hash of the names of the internal topics. */
    static String internalTopics(Instance app) {
        return hash(app.changelogTopics() + " "
                + new TreeSet<>(app.plan().repartitionTopics().keySet()));
    }

    @Override
    public void onPartitionsAssigned(Collection<TopicPartition> partitions) {
        member.consumer().pause(partitions);
    }

    @Override
    public void onPartitionsRevoked(Collection<TopicPartition> partitions) {
        member.guarded(() -> member.tasks().releaseReaders(partitions));
    }

    @Override
    public void onPartitionsLost(Collection<TopicPartition> partitions) {
        member.lose(partitions);
    }
}
