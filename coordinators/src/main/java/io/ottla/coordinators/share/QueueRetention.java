package io.ottla.coordinators.share;

import io.ottla.actors.config.TopicSettings;
import io.ottla.actors.health.WarningSource;
import io.ottla.actors.health.state.Finding;
import io.ottla.actors.health.state.WarningKind;
import io.ottla.actors.metadata.ConfigResource;
import io.ottla.actors.metadata.MetadataImage;
import io.ottla.actors.metadata.PartitionImage;
import io.ottla.actors.metadata.TopicImage;
import io.ottla.actors.node.extension.CoordinationContext;
import io.ottla.actors.node.extension.OutboundContext;
import io.ottla.actors.partition.PartitionHandle;
import io.ottla.actors.partition.PartitionRegistry;
import io.ottla.actors.partition.readers.UnfinishedJobs;
import io.ottla.actors.time.Uptime;
import io.ottla.coordinators.share.state.OldestJobs;
import io.ottla.coordinators.share.state.QueueStart;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.Uuid;

/**
 * Keeps unfinished jobs from the default retention (safety rule S2). Before each retention check it asks all share coordinators where
 * their groups stand. If one does not answer, the last whole answer holds. Before the first, every such log is kept. Thread-safe.
 */
public final class QueueRetention implements UnfinishedJobs, WarningSource {
    private static final Duration COORDINATOR_TIMEOUT = Duration.ofSeconds(3);

    /** The coordinators of a cluster that starts get this long to answer, which is three checks by default. */
    private static final Duration QUIET = Duration.ofMinutes(15);

    private final OutboundContext node;
    private final PartitionRegistry replicas;
    private final ShareStates states;
    private final long startedMs = Uptime.ms();
    private volatile Optional<Known> known = Optional.empty();

    /** The coordinators' answers, and the metadata from before they were asked. */
    private record Known(OldestJobs oldest, MetadataImage image) {}

    public QueueRetention(CoordinationContext context, ShareStates states) {
        this.node = context.node();
        this.replicas = context.partitions();
        this.states = states;
    }

    @Override
    public CompletionStage<?> refresh() {
        MetadataImage image = node.metadata().image();
        Map<Integer, List<Integer>> byLeader = image.topics().topic(ShareStateTopic.NAME).stream()
                .flatMap(topic -> topic.partitions().stream())
                .collect(Collectors.groupingBy(
                        PartitionImage::leader, Collectors.mapping(PartitionImage::partition, Collectors.toList())));
        if (byLeader.containsKey(PartitionImage.NO_LEADER)) {
            return CompletableFuture.completedFuture(null);
        }
        List<CompletableFuture<Optional<List<QueueStart>>>> answers = byLeader.entrySet().stream()
                .map(led -> states.starts(led.getKey(), led.getValue())
                        .toCompletableFuture()
                        .completeOnTimeout(Optional.empty(), COORDINATOR_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS))
                .toList();
        return CompletableFuture.allOf(answers.toArray(CompletableFuture<?>[]::new))
                .thenRun(
                        () -> note(answers.stream().map(CompletableFuture::join).toList(), image));
    }

    private void note(List<Optional<List<QueueStart>>> answers, MetadataImage image) {
        if (answers.stream().allMatch(Optional::isPresent)) {
            OldestJobs oldest = OldestJobs.of(
                    answers.stream()
                            .flatMap(Optional::stream)
                            .flatMap(List::stream)
                            .toList(),
                    topic -> image.topics()
                            .topic(topic)
                            .map(found -> found.partitions().size())
                            .orElse(0));
            known = Optional.of(new Known(oldest, image));
        }
    }

    @Override
    public long keptFrom(TopicIdPartition partition) {
        MetadataImage image = node.metadata().image();
        if (!isProtected(image, partition)) {
            return Long.MAX_VALUE;
        }
        // A restore gives a topic the default retention right after its queues' offsets. An earlier answer lacks those.
        return known.filter(answers -> !isCopy(image, partition.topicId()) || isProtected(answers.image(), partition))
                .map(answers -> answers.oldest()
                        .in(partition)
                        .map(OldestJobs.Job::offset)
                        .orElse(Long.MAX_VALUE))
                .orElse(0L);
    }

    private boolean isProtected(MetadataImage image, TopicIdPartition partition) {
        return image.topics().topic(ShareStateTopic.NAME).isPresent()
                && image.topics().topic(partition.topicId()).isPresent()
                && !TopicSettings.isRetentionSet(
                        chosenSettings(image, partition), node.settings().get());
    }

    /** In the topics of a restore or a link, the default value is no choice. */
    private static Map<String, String> chosenSettings(MetadataImage image, TopicIdPartition partition) {
        Map<String, String> settings = image.config(ConfigResource.topic(partition.topic()));
        return TopicSettings.namesDefaultRetention(settings) && isCopy(image, partition.topicId())
                ? Map.of()
                : settings;
    }

    private static boolean isCopy(MetadataImage image, Uuid topic) {
        return image.tiers().backup(topic).origin().isPresent()
                || !image.tiers().topic(topic).origin().isEmpty()
                || image.topics()
                        .topic(topic)
                        .flatMap(TopicImage::mirror)
                        .filter(mirror ->
                                !mirror.link().isEmpty() && !mirror.state().linked())
                        .isPresent();
    }

    @Override
    public void look(long nowMs, Consumer<Finding> found) {
        for (PartitionHandle replica : replicas.all()) {
            if (replica.work().keepsExpired() && replica.leadingView() != null) {
                reason(replica.id(), nowMs)
                        .ifPresent(reason -> found.accept(
                                Finding.of(WarningKind.RETENTION, replica.id().topicPartition(), reason, 0)));
            }
        }
    }

    private Optional<String> reason(TopicIdPartition partition, long nowMs) {
        Optional<OldestJobs> oldest = known.map(Known::oldest);
        if (oldest.isEmpty()) {
            return Optional.of(
                            "expired records stay, because the leaders of " + ShareStateTopic.NAME
                                    + " have not all said which jobs are unfinished. Start the missing nodes, or finish the upgrade")
                    .filter(reason -> nowMs - startedMs >= QUIET.toMillis());
        }
        return oldest.get()
                .in(partition)
                .map(job -> "expired records stay, because the share group " + job.group() + " has not finished offset "
                        + job.offset() + ". Run its workers. To drop its jobs instead, delete the group");
    }
}
