package io.ottla.tiernode.save;

import io.ottla.actors.metadata.MetadataImage;
import io.ottla.tier.work.BackupSettings;
import io.ottla.tiernode.job.TierContext;
import io.ottla.tiernode.status.StatusCollector;
import io.ottla.tiernode.status.TierStatus;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.Uuid;

/** Copies what the backup lacks of topics that are about to be deleted, so that an undelete has all their records. No method blocks. */
public record LastRound(TierContext context, StatusCollector statuses) {
    private static final long LONGEST_MS = 10_000;
    private static final long PAUSE_MS = 50;

    /** A new topic has a problem until it has its copy. Any other problem is not waited for. */
    private static final long PROBLEMS_PASS_MS = 1_000;

    /** With more topics than this, one request flushes all topics. */
    private static final int MOST_ONE_BY_ONE = 20;

    /** Runs the last round for these topics. The stage ends within the given time, even if the store fails. */
    public CompletionStage<?> of(List<Uuid> topicIds, Duration within) {
        MetadataImage image = context.image();
        BackupSettings backup = context.backup();
        List<String> names = topicIds.stream()
                .flatMap(id -> image.topics().topic(id).stream())
                .filter(topic -> context.backsUp()
                        && (backup.treatment(image, topic).copies()
                                || backup.treatment(image, topic) == BackupSettings.Treatment.TIERED))
                .map(topic -> topic.name())
                .toList();
        List<Optional<String>> asked = names.size() > MOST_ONE_BY_ONE
                ? List.of(Optional.empty())
                : names.stream().map(Optional::of).toList();
        long askedMs = context.broker().clock().millis();
        long withinMs = Math.min(LONGEST_MS, within.toMillis());
        return CompletableFuture.allOf(asked.stream()
                        .map(topic -> await(statuses.flush(topic), topic, names, askedMs, withinMs / PAUSE_MS))
                        .toArray(CompletableFuture[]::new))
                .orTimeout(withinMs, TimeUnit.MILLISECONDS);
    }

    private CompletableFuture<Boolean> await(
            CompletableFuture<TierStatus> status,
            Optional<String> topic,
            List<String> names,
            long askedMs,
            long looks) {
        return status.thenCompose(seen -> {
            boolean patient = context.broker().clock().millis() - askedMs < PROBLEMS_PASS_MS;
            boolean waits = looks > 0
                    && Optional.ofNullable(seen.backup()).stream()
                            .flatMap(backup -> backup.topics().stream())
                            .anyMatch(row -> names.contains(row.topic())
                                    && (patient || row.problem() == null)
                                    && Optional.ofNullable(row.wholeMs()).orElse(0L) < askedMs);
            return !waits
                    ? CompletableFuture.completedFuture(true)
                    : await(
                            CompletableFuture.supplyAsync(
                                            () -> topic,
                                            CompletableFuture.delayedExecutor(
                                                    PAUSE_MS,
                                                    TimeUnit.MILLISECONDS,
                                                    context.node().system().executionContext()))
                                    .thenCompose(statuses::collect),
                            topic,
                            names,
                            askedMs,
                            looks - 1);
        });
    }
}
