package io.ottla.streams.runtime.thread;

import io.ottla.streams.runtime.Instance;
import io.ottla.streams.task.OffsetMetadata;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.RebalanceInProgressException;
import org.apache.kafka.common.errors.TimeoutException;
import org.jspecify.annotations.Nullable;

/** Commits the results and offsets of a thread's running tasks together. */
final class Committer {
    /** After this time a commit under at least once looks whether it waits for a deleted topic. */
    private static final Duration FIRST_ATTEMPT = Duration.ofSeconds(1);

    private final Instance app;
    private final Output output;
    private final Consumer<byte[], byte[]> consumer;
    private final DeletedInputs deleted;
    private OffsetMetadata.@Nullable Marks marks;

    Committer(Instance app, Output output, Consumer<byte[], byte[]> consumer) {
        this.app = app;
        this.output = output;
        this.consumer = consumer;
        deleted = new DeletedInputs(app, consumer);
    }

    /** Returns false if a rebalance postponed the commit. */
    boolean commit(List<ActiveTask> tasks) {
        tasks.forEach(task -> task.local().core().flushCaches());
        if (!app.settings().exactlyOnce()) {
            tasks.forEach(task -> task.local().flushForeignStores());
        }
        if (tasks.stream().anyMatch(task -> task.local().core().holdsWrites())) {
            output.flush();
            tasks.forEach(task -> task.local().core().resultsDelivered());
        }
        Map<TopicPartition, OffsetAndMetadata> offsets = new HashMap<>();
        tasks.forEach(task -> offsets.putAll(task.uncommitted(marks())));
        if (output.pending() || !offsets.isEmpty()) {
            output.flush();
            try {
                if (app.settings().exactlyOnce()) {
                    output.commitTransaction(fenced(forTransaction(offsets), tasks), consumer.groupMetadata());
                } else {
                    commitOffsets(fenced(new HashMap<>(offsets), tasks));
                }
            } catch (RebalanceInProgressException e) {
                return false;
            }
            output.committed();
        }
        tasks.forEach(task -> task.onCommit(offsets));
        return true;
    }

    private OffsetMetadata.Marks marks() {
        if (marks == null) {
            marks = new OffsetMetadata.Marks(
                    app.placement(),
                    Optional.of(app.plan().layout()),
                    Optional.of(
                            app.changelogTopics().stream().map(String::hashCode).collect(Collectors.toSet())));
        }
        return marks;
    }

    /** Offsets are left out only if their topic is surely gone, or their records would be processed twice. */
    private Map<TopicPartition, OffsetAndMetadata> forTransaction(Map<TopicPartition, OffsetAndMetadata> changed) {
        Map<TopicPartition, OffsetAndMetadata> offsets = new HashMap<>(changed);
        leaveOut(offsets, deleted.confirmed(deleted.unknownToConsumer(offsets.keySet())));
        return offsets;
    }

    /** A commit of punctuation results gets one unchanged offset, so that the group fences it too. */
    private Map<TopicPartition, OffsetAndMetadata> fenced(
            Map<TopicPartition, OffsetAndMetadata> offsets, List<ActiveTask> tasks) {
        if (offsets.isEmpty()) {
            tasks.stream()
                    .flatMap(task -> task.lastCommit().entrySet().stream())
                    .filter(last ->
                            deleted.unknownToConsumer(Set.of(last.getKey())).isEmpty())
                    .findFirst()
                    .ifPresent(last -> offsets.put(last.getKey(), last.getValue()));
        }
        return offsets;
    }

    private void commitOffsets(Map<TopicPartition, OffsetAndMetadata> offsets) {
        leaveOut(offsets, deleted.unknownToBroker(deleted.unknownToConsumer(offsets.keySet())));
        try {
            consumer.commitSync(offsets, FIRST_ATTEMPT);
        } catch (TimeoutException e) {
            leaveOut(
                    offsets,
                    deleted.unknownToBroker(
                            offsets.keySet().stream().map(TopicPartition::topic).collect(Collectors.toSet())));
            consumer.commitSync(offsets);
        }
    }

    private static void leaveOut(Map<TopicPartition, OffsetAndMetadata> offsets, Set<String> topics) {
        offsets.keySet().removeIf(input -> topics.contains(input.topic()));
    }
}
