package io.ottla.mirror.link;

import static java.util.Objects.requireNonNull;

import io.ottla.mirror.link.admin.Answers;
import io.ottla.mirror.link.admin.Link;
import io.ottla.mirror.link.admin.LinkAdmin;
import io.ottla.mirror.link.admin.LinkSettings;
import io.ottla.mirror.link.admin.MirrorAction;
import io.ottla.mirror.link.admin.MirrorTopic;
import io.ottla.mirror.link.admin.Notes;
import io.ottla.mirror.link.admin.TopicSettings;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.TopicExistsException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;

/** One pass over the topics of a link: creates mirrors, adds partitions and copies settings. A failure concerns one topic. */
public final class TopicSync {
    private final Link link;
    private final LinkSettings settings;
    private final LinkAdmin source;
    private final LinkAdmin target;
    private final Map<String, String> problems = new TreeMap<>();

    private final Map<String, String> untiered = new TreeMap<>();

    private final Set<String> shorter = new TreeSet<>();
    private Optional<String> skipped = Optional.empty();

    public TopicSync(Link link, LinkAdmin source, LinkAdmin target) {
        this.link = link;
        this.settings = link.settings();
        this.source = source;
        this.target = target;
    }

    /** The reasons by topic. */
    public Map<String, String> problems() {
        return problems;
    }

    /** By topic, why its settings for tiered storage are not copied. That holds nothing up. */
    Map<String, String> untiered() {
        return untiered;
    }

    /** The mirrors whose own retention keeps less than their source's. */
    Set<String> shorter() {
        return shorter;
    }

    /** The warning about topics that {@link #selected} has left out although they match. */
    Optional<String> skipped() {
        return skipped;
    }

    public List<String> selected() {
        Set<String> names = source.topicNames();
        skipped = settings.skippedTopics(names);
        return names.stream().filter(settings::selectsTopic).sorted().toList();
    }

    /** The arguments that create a mirror, for those of the topics that can have one. Changes nothing. */
    public Map<String, Map<String, String>> plan(Collection<String> topics) {
        Set<String> local = target.topicNames();
        topics.stream()
                .filter(local::contains)
                .forEach(
                        topic -> problems.put(
                                topic,
                                "this cluster already has the topic: delete it here, exclude it, or reverse it if it failed over"));
        List<String> missing = new ArrayList<>(topics);
        missing.removeAll(local);
        if (!missing.isEmpty()) {
            for (String returning : source.mirroredFrom(target.clusterId())) {
                if (missing.remove(returning)) {
                    problems.put(
                            returning, "the source mirrors it from this cluster: fail it over there, or exclude it");
                }
            }
        }
        Map<String, TopicDescription> originals = succeeded(source.topics(missing));
        Map<String, Map<String, String>> plan = new TreeMap<>();
        succeeded(source.describe("", originals.keySet()))
                .forEach((topic, config) -> plan.put(topic, arguments(requireNonNull(originals.get(topic)), config)));
        if (settings.start().isPresent() || (!plan.isEmpty() && beginsAtEnd())) {
            addStartOffsets(plan, originals);
        }
        return plan;
    }

    /** It reads the link again, because a command may have ended the first pass since. */
    private boolean beginsAtEnd() {
        return settings.startsAtEnd()
                && (!target.links().containsKey(link.name())
                        || Notes.BEGUN.read(target.link(link.name())).isEmpty());
    }

    /** Ends the first pass of a link that begins at the end. A topic that appears later has only new records. */
    public void noteBegun() {
        if (settings.startsAtEnd() && Notes.BEGUN.read(link).isEmpty()) {
            Notes.BEGUN.put(target, link.name(), List.of("topics"), entry -> "");
        }
    }

    /** A compacted topic is copied whole, because its old records are current values. */
    private void addStartOffsets(Map<String, Map<String, String>> plan, Map<String, TopicDescription> originals) {
        List<TopicPartition> partitions = new ArrayList<>();
        plan.forEach((topic, arguments) -> {
            if (!arguments.getOrDefault("config.cleanup.policy", "").contains("compact")) {
                requireNonNull(originals.get(topic))
                        .partitions()
                        .forEach(info -> partitions.add(new TopicPartition(topic, info.partition())));
            }
        });
        Answers<TopicPartition, Long> starts = settings.start()
                .map(time -> source.offsetsAt(partitions, time.toEpochMilli()))
                .orElseGet(() -> source.ends(partitions, IsolationLevel.READ_COMMITTED));
        starts.values().forEach((partition, offset) -> {
            if (offset > 0) {
                requireNonNull(plan.get(partition.topic()))
                        .put(partition.partition() + ".start.offset", offset.toString());
            }
        });
        starts.failures().forEach((partition, failure) -> {
            plan.remove(partition.topic());
            problems.put(partition.topic(), "cannot find where " + partition + " begins: " + Answers.reason(failure));
        });
    }

    private Map<String, String> arguments(TopicDescription original, Config config) {
        Map<String, String> arguments = new HashMap<>(partitionCount(original));
        arguments.put("link", link.name());
        settings.replicationFactor().ifPresent(factor -> arguments.put("replication.factor", factor.toString()));
        MirrorTopic.id(original).ifPresent(id -> arguments.put(MirrorTopic.SOURCE_TOPIC_ID, id));
        TopicSettings.initial(config, settings.kept()).forEach((name, value) -> arguments.put("config." + name, value));
        return arguments;
    }

    public void create(Map<String, Map<String, String>> plan) {
        Map<String, KafkaException> refusals = target.changeMirrors(MirrorAction.CREATE, plan, false);
        // The keeper and a command can both create a mirror. The next pass reports a topic that somebody else created.
        refusals.values().removeIf(TopicExistsException.class::isInstance);
        report(refusals);
    }

    /** Updates mirrors, and returns the source topics that they are still copies of. */
    Map<String, TopicDescription> update(List<MirrorTopic> mirrors) {
        Map<String, TopicDescription> originals =
                succeeded(source.topics(mirrors.stream().map(MirrorTopic::name).toList()));
        Map<String, Map<String, String>> grown = new HashMap<>();
        for (MirrorTopic mirror : mirrors) {
            TopicDescription original = originals.get(mirror.name());
            if (original != null && !mirror.isCopyOf(original)) {
                originals.remove(mirror.name());
                problems.put(mirror.name(), MirrorTopic.RECREATED);
            } else if (original != null
                    && original.partitions().size() > mirror.partitions().size()) {
                grown.put(mirror.name(), partitionCount(original));
            }
        }
        report(target.changeMirrors(MirrorAction.GROW, grown, false));
        copySettings(originals.keySet());
        return originals;
    }

    /** Reports the topics that have left the link, and whose source has been made anew since. No reverse can join those again. */
    void checkFormer(List<MirrorTopic> former) {
        Map<String, TopicDescription> originals =
                source.topics(MirrorTopic.namesOf(former)).values();
        Set<String> recreated = new TreeSet<>();
        former.stream()
                .filter(mirror ->
                        originals.containsKey(mirror.name()) && !mirror.isCopyOf(originals.get(mirror.name())))
                .forEach(mirror -> recreated.add(mirror.name()));
        recreated.removeAll(copiedFromHere(recreated));
        recreated.forEach(
                topic -> problems.put(
                        topic,
                        "the source topic was recreated. If the clients use this cluster's, exclude it. If they use the source's, deleting it here with its records lets 'resume --all' mirror that"));
    }

    /** Those of these topics that the source has copied from this cluster. This cluster has the originals. */
    Set<String> copiedFromHere(Collection<String> topics) {
        return source.copiesOf(target, topics).keySet();
    }

    /** Reports the paused mirrors whose sources have grown or were recreated. */
    void checkPaused(List<MirrorTopic> paused) {
        Map<String, TopicDescription> originals =
                source.topics(MirrorTopic.namesOf(paused)).values();
        for (MirrorTopic mirror : paused) {
            TopicDescription original = originals.get(mirror.name());
            if (original != null && mirror.isCopyOf(original)) {
                mirror.missingPartitions(original.partitions().size())
                        .ifPresent(reason -> problems.put(mirror.name(), reason));
            } else if (original != null) {
                problems.put(mirror.name(), MirrorTopic.RECREATED);
            }
        }
    }

    private void copySettings(Set<String> topics) {
        Map<String, Config> originals = succeeded(source.describe("", topics));
        Map<String, List<AlterConfigOp>> changes = new HashMap<>();
        Map<String, List<AlterConfigOp>> tiering = new HashMap<>();
        // A reverse may have come after this pass read the link.
        Map<String, String> histories = Notes.HISTORY.read(topics.isEmpty() ? link : target.link(link.name()));
        succeeded(target.describe("", originals.keySet())).forEach((topic, copy) -> {
            Config original = requireNonNull(originals.get(topic));
            List<String> kept = new ArrayList<>(settings.kept());
            kept.addAll(histories.containsKey(topic) ? TopicSettings.longerRetention(copy, original) : List.of());
            if (TopicSettings.expires(copy)
                    && TopicSettings.longerRetention(original, copy).stream().anyMatch(kept::contains)) {
                shorter.add(topic);
            }
            changes.put(topic, TopicSettings.changes(original, copy, kept));
            tiering.put(topic, TopicSettings.tiering(original, copy, settings.kept()));
        });
        tiering.values().removeIf(List::isEmpty);
        if (!tiering.isEmpty() && target.hasStore()) {
            copyTiering(tiering, changes);
        }
        changes.values().removeIf(List::isEmpty);
        target.alter("", changes, false)
                .failures()
                .forEach((topic, refusal) -> problems.put(
                        topic,
                        "cannot copy its settings (" + Answers.reason(refusal)
                                + "): name the setting in ottla.mirror.keep"));
    }

    /**
     * Local and total retention must fit each other, so both change in one request. Where that is refused, tiering is only switched on, and
     * the other changes stay in {@code others}.
     */
    private void copyTiering(Map<String, List<AlterConfigOp>> tiering, Map<String, List<AlterConfigOp>> others) {
        Map<String, List<AlterConfigOp>> both = new HashMap<>();
        tiering.forEach((topic, changes) -> both.put(
                topic,
                Stream.concat(changes.stream(), others.getOrDefault(topic, List.of()).stream())
                        .toList()));
        Map<String, KafkaException> refusals = target.alter("", both, false).failures();
        others.keySet().removeIf(topic -> both.containsKey(topic) && !refusals.containsKey(topic));
        Map<String, List<AlterConfigOp>> switches = new HashMap<>();
        refusals.forEach((topic, refusal) -> {
            switches.put(topic, TopicSettings.switchOnly(tiering.getOrDefault(topic, List.of())));
            untiered.put(
                    topic,
                    "cannot copy its settings for tiered storage (" + Answers.reason(refusal)
                            + "): remove the cause, or name the setting in ottla.mirror.keep");
        });
        switches.values().removeIf(List::isEmpty);
        var _ = target.alter("", switches, false).failures();
    }

    private static Map<String, String> partitionCount(TopicDescription original) {
        return Map.of("partitions", String.valueOf(original.partitions().size()));
    }

    private <V> Map<String, V> succeeded(Answers<String, V> answers) {
        report(answers.failures());
        return answers.values();
    }

    private void report(Map<String, KafkaException> failures) {
        failures.forEach((topic, failure) -> problems.put(
                topic,
                failure instanceof UnknownTopicOrPartitionException
                        ? "the topic does not exist in both clusters: if the source deleted it, delete the mirror or fail it over"
                        : Answers.reason(failure)));
    }
}
