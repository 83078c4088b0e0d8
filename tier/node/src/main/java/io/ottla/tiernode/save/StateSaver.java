package io.ottla.tiernode.save;

import io.ottla.actors.health.WarningSource;
import io.ottla.actors.health.state.Finding;
import io.ottla.actors.health.state.WarningKind;
import io.ottla.actors.metadata.MetadataImage;
import io.ottla.actors.metadata.PartitionImage;
import io.ottla.actors.metadata.TopicImage;
import io.ottla.actors.metadata.security.SecurityImage;
import io.ottla.actors.metadata.tier.TierPointer;
import io.ottla.actors.metadata.tier.TieredTopic;
import io.ottla.actors.metadata.tier.TiersImage;
import io.ottla.actors.partition.PartitionHandle;
import io.ottla.actors.time.Uptime;
import io.ottla.limits.conventions.ScheduledTopic;
import io.ottla.registry.store.RegistrySettings;
import io.ottla.registry.store.SchemaHistory;
import io.ottla.tier.TierAdmin;
import io.ottla.tier.format.Keys;
import io.ottla.tier.saved.SavedStates;
import io.ottla.tier.saved.StateIndex;
import io.ottla.tier.saved.StatePart;
import io.ottla.tier.saved.StateWriter;
import io.ottla.tier.store.ObjectStore;
import io.ottla.tiernode.job.TierContext;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Consumer;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.internals.Topic;

/**
 * Saves the cluster's state in the store while a topic is tiered or the backup is on. The first broker that has found the store does it at an
 * interval. The leader of the registry's topic does it after each change there, because records name their schemas.
 * With a backup, a change of users, ACLs or quotas is saved soon too. Two saves may overlap.
 * Thread-safe.
 */
public final class StateSaver implements WarningSource {
    public static final String INTERVAL = "ottla.tier.state.interval.ms";

    /** The delay before a broker's first attempt, and after a failed attempt. */
    private static final long SOON_MS = 30_000;

    private static final Duration LOG_ENDS_WITHIN = Duration.ofSeconds(10);
    private static final long HANGS_AFTER_MS = 5 * 60_000;

    /** The pause after a save, as a multiple of its duration. So saves for registry changes take at most about a tenth of the time. */
    private static final int PAUSE_PER_SAVING = 10;

    /** A restore goes further back while records of a repartition topic are under way. */
    private static final int SPARE_STATES = 3;

    private static final TopicPartition SCHEMAS = new TopicPartition(RegistrySettings.TOPIC, 0);

    private final TierContext context;
    private long savedSchemasEnd;
    private List<Object> savedAccess = List.of();
    private long pauseMs;
    private long waitingSinceMs = Uptime.ms();
    private boolean saved;
    private boolean forgotSchemas;
    private OptionalLong runningSinceMs = OptionalLong.empty();
    private Optional<String> failure = Optional.empty();

    public StateSaver(TierContext context) {
        this.context = context;
    }

    public synchronized void tick() {
        if (runningSinceMs.isPresent()) {
            return;
        }
        TiersImage tiers = context.image().tiers();
        Optional<TierAdmin> admin = context.admin().get();
        int nodeId = context.broker().nodeId();
        boolean isFirst = context.firstWithStore().equals(Optional.of(nodeId));
        long schemasEnd = tiers.reachedBy().contains(nodeId) ? ledSchemasEnd() : 0;
        if (admin.isEmpty() || !(tiers.isInUse() || context.backsUp()) || (!isFirst && schemasEnd == 0)) {
            waitingSinceMs = Uptime.ms();
            saved = false;
            forgotSchemas = false;
            failure = Optional.empty();
            return;
        }
        long intervalMs = context.broker().settings().get().getLong(INTERVAL);
        long waitedMs = Uptime.ms() - waitingSinceMs;
        long soonMs = Math.min(intervalMs, SOON_MS);
        SecurityImage security = context.image().security();
        List<Object> access = List.of(security.users(), security.acls(), security.quotas());
        boolean changed = (schemasEnd > 0 && schemasEnd != savedSchemasEnd)
                || (isFirst && saved && context.backsUp() && !access.equals(savedAccess));
        if ((isFirst && waitedMs >= (saved ? intervalMs : soonMs))
                || (forgotSchemas && waitedMs >= soonMs)
                || (changed && waitedMs >= (failure.isEmpty() ? pauseMs : soonMs))) {
            runningSinceMs = OptionalLong.of(Uptime.ms());
            admin.get()
                    .onStore((store, keys) -> save(context, store, keys))
                    .whenComplete((forgot, thrown) -> ended(
                            schemasEnd,
                            access,
                            Boolean.TRUE.equals(forgot),
                            Optional.ofNullable(thrown).map(TierContext::reason)));
        }
    }

    /** Where the committed records of the registry end; 0 unless this broker leads its topic. */
    private long ledSchemasEnd() {
        return Optional.ofNullable(context.broker().partitions().find(SCHEMAS))
                .map(PartitionHandle::leadingView)
                .map(view -> view.log().lastStableOffset())
                .orElse(0L);
    }

    /** Saves a state now. Returns whether an earlier one has schemas that the registry has forgotten. Blocks. */
    public static boolean save(TierContext context, ObjectStore store, Keys keys) throws IOException {
        SavedStates states = new SavedStates(store, keys);
        SavedStates.Source source = new SavedStates.Source() {
            private SchemaHistory schemas = new SchemaHistory();
            private Map<TopicPartition, Long> logEnds = Map.of();

            @Override
            public void fill(StateWriter writer) throws IOException {
                try (Admin admin = context.openAdmin()) {
                    new SavedGroups(admin, context.node().clients(), context.image()).save(writer);
                    SavedGroups.requireCoordinators(context.image());
                    schemas = new SavedSchemas(context, admin).save(writer);
                    new AccessRules(admin).save(writer);
                    logEnds = saveTopics(context, admin, writer);
                    if (context.backsUp()) {
                        writer.add(SavedSettings.of(context.image(), context.backup()));
                    }
                } catch (KafkaException | IllegalStateException | UncheckedIOException failure) {
                    throw new IOException(TierContext.reason(failure), failure);
                }
            }

            @Override
            public boolean isStored(StateIndex earlier) throws IOException {
                return states.tieredTopics(Optional.of(earlier)).values().stream()
                        .allMatch(saved -> {
                            Optional<TopicImage> topic = context.image()
                                    .topics()
                                    .topic(saved.topicId().orElse(saved.id()))
                                    .filter(one -> copies(context, one)
                                            && context.image()
                                                    .tiers()
                                                    .storedAs(one.id())
                                                    .equals(Optional.of(saved.id())));
                            return topic.stream()
                                    .flatMap(one -> TierContext.partitions(one).stream())
                                    .allMatch(id -> saved.isWithin(
                                            id.partition(), context.pointer(id).next()));
                        });
            }

            @Override
            public boolean isAhead(StateIndex earlier) throws IOException {
                List<StatePart.Untiered> ofGroups = new ArrayList<>();
                states.visit(
                        earlier,
                        StateIndex.Kind.UNTIERED_TOPICS,
                        part -> part.untieredEnds().stream()
                                .filter(one -> one.name().equals(Topic.GROUP_METADATA_TOPIC_NAME))
                                .forEach(ofGroups::add));
                return ofGroups.stream().anyMatch(one -> one.isAheadOf(logEnds))
                        || states.tieredTopics(Optional.of(earlier)).values().stream()
                                .anyMatch(saved -> context.image()
                                                .topics()
                                                .topic(saved.topicId().orElse(saved.id()))
                                                .isPresent()
                                        && new StatePart.Untiered(saved.name(), saved.logEnds()).isAheadOf(logEnds));
            }

            @Override
            public int spareStates() {
                return context.backsUp() ? SPARE_STATES : 0;
            }

            @Override
            public boolean lacksPartOf(StateIndex earlier) throws IOException {
                return !schemas.lacksOf(SavedSchemas.history(states, earlier)).isEmpty();
            }
        };
        return states.save(context.image().tiers().storeId().orElseThrow(), System.currentTimeMillis(), source);
    }

    private static boolean copies(TierContext context, TopicImage topic) {
        return context.isTiered(topic)
                ? context.logConfig(topic).tier().copies()
                : context.image().tiers().storedAs(topic.id()).isPresent();
    }

    /** Returns where the logs end. */
    private static Map<TopicPartition, Long> saveTopics(TierContext context, Admin admin, StateWriter writer)
            throws IOException {
        MetadataImage image = context.image();

        Map<TopicPartition, Long> logEnds = new HashMap<>();
        // Connectors' positions and scheduled records are taken before the records that they stand for, as those of
        // groups are.
        for (boolean positions : List.of(true, false)) {
            List<TopicPartition> led = image.topics().all().stream()
                    .filter(topic ->
                            (!Topic.isInternal(topic.name()) || topic.name().equals(Topic.GROUP_METADATA_TOPIC_NAME))
                                    && (mayHaveSourceOffsets(topic.name())
                                                    || topic.name().equals(ScheduledTopic.NAME))
                                            == positions)
                    .flatMap(topic -> topic.partitions().stream()
                            .filter(PartitionImage::hasLeader)
                            .map(one -> new TopicPartition(topic.name(), one.partition())))
                    .toList();
            logEnds.putAll(TierContext.offsets(admin, led, OffsetSpec.latest(), LOG_ENDS_WITHIN));
        }
        for (TopicImage topic : image.topics().all()) {
            // An end that is not known counts as one that the store never reaches.
            List<Long> ends = TierContext.partitions(topic).stream()
                    .map(id -> logEnds.getOrDefault(id.topicPartition(), Long.MAX_VALUE))
                    .toList();
            Optional<Uuid> storedAs = image.tiers().storedAs(topic.id());
            if (storedAs.isPresent()) {
                TieredTopic stored = image.tiers().topic(storedAs.get());
                List<TierPointer> pointers = topic.partitions().stream()
                        .map(one -> stored.pointer(one.partition()))
                        .toList();
                writer.add(new StatePart.Tiered(
                        topic.name(),
                        storedAs.get(),
                        pointers.stream().map(TierPointer::start).toList(),
                        pointers.stream().map(TierPointer::end).toList(),
                        stored.adopted(),
                        copies(context, topic) ? ends : List.of(),
                        Optional.of(topic.id()).filter(id -> !id.equals(storedAs.get()))));
            } else if (isLostWithTheCluster(image, topic)) {
                writer.add(new StatePart.Untiered(topic.name(), ends));
            } else if (topic.name().equals(Topic.GROUP_METADATA_TOPIC_NAME)) {
                writer.addEnds(new StatePart.Untiered(topic.name(), ends));
            }
        }
        return logEnds;
    }

    /** Whether a topic may be the one in which Connect keeps its sources' positions. */
    public static boolean mayHaveSourceOffsets(String topic) {
        return topic.toLowerCase(Locale.ROOT).contains("offset") && !topic.endsWith("-changelog");
    }

    /** Whether the store has neither a topic's records nor what they stand for. */
    static boolean isLostWithTheCluster(MetadataImage image, TopicImage topic) {
        return image.tiers().storedAs(topic.id()).isEmpty()
                && !Topic.isInternal(topic.name())
                && !topic.name().equals(RegistrySettings.TOPIC);
    }

    private synchronized void ended(long schemasEnd, List<Object> access, boolean forgot, Optional<String> reason) {
        forgotSchemas = reason.isEmpty() ? forgot : forgotSchemas;
        pauseMs = Math.min(SOON_MS, PAUSE_PER_SAVING * (Uptime.ms() - runningSinceMs.orElseThrow()));
        savedSchemasEnd = reason.isEmpty() ? schemasEnd : savedSchemasEnd;
        savedAccess = reason.isEmpty() ? access : savedAccess;
        runningSinceMs = OptionalLong.empty();
        waitingSinceMs = Uptime.ms();
        saved = reason.isEmpty();
        failure = reason;
    }

    @Override
    public synchronized void look(long nowMs, Consumer<Finding> found) {
        if (forgotSchemas) {
            found.accept(Finding.of(
                    WarningKind.TIERED_STORAGE,
                    "the saved schemas",
                    "the store has schemas that the registry has forgotten, as after a backup. Register no schema, and run"
                            + " 'ottla tier restore --in-place'",
                    0));
        }
        trouble(nowMs)
                .ifPresent(text -> found.accept(Finding.of(WarningKind.TIERED_STORAGE, "the saved state", text, 0)));
    }

    /** Why this broker's last attempt has saved nothing. */
    public synchronized Optional<String> trouble(long nowMs) {
        boolean hangs = nowMs - runningSinceMs.orElse(nowMs) > HANGS_AFTER_MS;
        return (hangs ? Optional.of("an attempt has not ended in five minutes") : failure)
                .map(reason -> "cannot save offsets, schemas, ACLs and quotas: " + reason);
    }
}
