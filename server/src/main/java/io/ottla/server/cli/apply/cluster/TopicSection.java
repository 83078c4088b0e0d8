package io.ottla.server.cli.apply.cluster;

import static io.ottla.clients.KafkaResults.result;

import io.ottla.admin.Visibility;
import io.ottla.admin.group.ApplicationReset;
import io.ottla.admin.topic.TopicPurpose;
import io.ottla.limits.conventions.LetterTopic;
import io.ottla.mirror.link.admin.LinkAdmin;
import io.ottla.server.cli.apply.state.Change;
import io.ottla.server.cli.apply.state.Change.Action;
import io.ottla.server.cli.apply.state.Item;
import io.ottla.server.cli.apply.state.Key;
import io.ottla.server.cli.apply.state.Kind;
import io.ottla.server.cli.apply.state.Scope;
import io.ottla.server.cli.apply.state.Value;
import io.ottla.server.cli.command.Present;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.CreatePartitionsOptions;
import org.apache.kafka.clients.admin.CreateTopicsOptions;
import org.apache.kafka.clients.admin.DeleteTopicsOptions;
import org.apache.kafka.clients.admin.DescribeTopicsOptions;
import org.apache.kafka.clients.admin.GroupListing;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.errors.TopicExistsException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;

/** Topics. Those that Ottla or a Streams application manages are read only if the files name them. */
record TopicSection(Admin admin, Remarks remarks) implements Section {
    private static final int READ_BATCH = 500;
    private static final int CHANGE_BATCH = 100;
    private static final int CHANGE_TIMEOUT_MS = 120_000;

    /** Brokers bound the partitions of one request, so a larger topic gets a request of its own. */
    private static final int BATCHED_PARTITIONS = 100;

    @Override
    public List<Item> read(Map<String, Item> wanted, Scope scope) {
        Set<String> names = new TreeSet<>(wanted.keySet());
        names.addAll(listed(scope, wanted.keySet()));
        Map<String, TopicDescription> topics = new TreeMap<>();
        for (List<String> batch : Section.batches(names, READ_BATCH)) {
            admin.describeTopics(batch)
                    .topicNameValues()
                    .forEach((name, answer) -> remarks.attempt(
                            wanted.getOrDefault(name, Item.of(new Key.Named(Kind.TOPICS, name), Map.of())), () -> {
                                try {
                                    topics.put(name, result(answer));
                                } catch (UnknownTopicOrPartitionException absent) {
                                    topics.remove(name);
                                }
                            }));
        }
        return configs().read(topics.keySet(), wanted).entrySet().stream()
                .map(one -> item(Present.in(topics, one.getKey()), one.getValue()))
                .toList();
    }

    private static Item item(TopicDescription topic, Map<String, Value> settings) {
        // A partition that is being moved has further replicas.
        int replicas = topic.partitions().stream()
                .mapToInt(one -> one.replicas().size())
                .min()
                .orElse(0);
        return Item.of(new Key.Named(Kind.TOPICS, topic.name()), settings)
                .withFields(Map.of(
                        Item.PARTITIONS, Value.of(topic.partitions().size()), Item.REPLICAS, Value.of(replicas)));
    }

    private Set<String> listed(Scope scope, Set<String> wanted) {
        if (scope.isEmpty()) {
            return Set.of();
        }
        if (!scope.prefixes().stream().allMatch(prefix -> Visibility.ofAllTopicsUnder(admin, prefix))) {
            remarks.unseen().add("topics: ACLs may hide some from you");
        }
        Set<String> names = new TreeSet<>(result(admin.listTopics().names()));
        names.removeIf(name -> !scope.covers(name)
                || wanted.contains(name)
                || name.startsWith("__")
                || name.startsWith("_ottla")
                || TopicPurpose.of(name).isPresent()
                || LetterTopic.isReserved(name));
        if (!names.isEmpty()) {
            List<String> groups = result(admin.listGroups().valid()).stream()
                    .map(GroupListing::groupId)
                    .toList();
            names.removeIf(name -> groups.stream().anyMatch(id -> ApplicationReset.isNamedFor(id, name)));
            List<String> likely =
                    names.stream().filter(TopicSection::isOfStreams).toList();
            if (!likely.isEmpty()) {
                likely.forEach(names::remove);
                remarks.warnings()
                        .add("left alone, as internal topics of Streams applications: " + String.join(", ", likely));
            }
        }
        return names;
    }

    /** The name alone decides. ACLs may hide the application's group, and that of a stopped one expires before its state. */
    static boolean isOfStreams(String topic) {
        return IntStream.range(1, topic.length())
                .anyMatch(
                        end -> topic.charAt(end) == '-' && ApplicationReset.isNamedFor(topic.substring(0, end), topic));
    }

    /** The partitions always stay, because they decide where keys go. */
    @Override
    public List<Item> export(Scope scope) {
        Optional<String> usual = defaultReplicas();
        return read(Map.of(), scope).stream()
                .map(topic -> topic.field(Item.REPLICAS).equals(usual)
                        ? topic.withFields(Map.of(Item.PARTITIONS, Present.in(topic.fields(), Item.PARTITIONS)))
                        : topic)
                .toList();
    }

    /** What a new topic gets. Empty for a caller who may not read the brokers' settings. */
    private Optional<String> defaultReplicas() {
        int brokers = result(admin.describeCluster().nodes()).size();
        return Optional.ofNullable(new LinkAdmin(admin).brokerSettings().get("default.replication.factor"))
                .map(factor -> Integer.toString(Math.min(brokers, Integer.parseInt(factor))));
    }

    @Override
    public void change(List<Change> changes, boolean dryRun) {
        Map<Action, List<Change>> byAction = changes.stream().collect(Collectors.groupingBy(Change::action));
        List<Change> created = byAction.getOrDefault(Action.CREATE, List.of());
        List<Change> updated = byAction.getOrDefault(Action.UPDATE, List.of());
        Map<String, Item> unified = new HashMap<>();
        created.forEach(change -> Optional.ofNullable(
                        unified.put(change.key().name().replace('.', '_'), change.item()))
                .ifPresent(other ->
                        remarks.refuse(change.item(), "it collides with " + other.name() + " of " + other.place())));
        created.stream()
                .map(Change::item)
                .collect(Collectors.partitioningBy(
                        topic -> number(topic, Item.PARTITIONS).orElse(1) > BATCHED_PARTITIONS))
                .forEach((large, topics) ->
                        Section.batches(topics, large ? 1 : CHANGE_BATCH).forEach(batch -> create(batch, dryRun)));
        configs().alter(updated, dryRun);
        updated.forEach(change -> change.fields().forEach(edit -> resize(change.item(), edit, dryRun)));
        Section.batches(byAction.getOrDefault(Action.DELETE, List.of()), CHANGE_BATCH)
                .forEach(batch -> delete(batch, dryRun));
        if (!dryRun) {
            configs()
                    .warnOfIdleSettings(
                            Stream.concat(created.stream(), updated.stream()).toList());
        }
    }

    private Configs configs() {
        return new Configs(Kind.TOPICS, admin, remarks);
    }

    private static Optional<Integer> number(Item topic, String field) {
        return topic.field(field).map(Integer::valueOf);
    }

    private void create(List<Item> topics, boolean dryRun) {
        var answers = admin.createTopics(
                        topics.stream()
                                .map(topic -> new NewTopic(
                                                topic.name(),
                                                number(topic, Item.PARTITIONS),
                                                number(topic, Item.REPLICAS).map(Integer::shortValue))
                                        .configs(topic.texts()))
                                .toList(),
                        new CreateTopicsOptions().validateOnly(dryRun).timeoutMs(CHANGE_TIMEOUT_MS))
                .values();
        topics.forEach(topic -> remarks.attempt(topic, () -> {
            try {
                result(Present.in(answers, topic.name()));
            } catch (TopicExistsException e) {
                // The client may have repeated its request. The comparison after the run finds a topic that differs.
                remarks.warnings().add(topic.key().title() + " was created meanwhile");
            }
        }));
    }

    private void resize(Item topic, Change.Edit edit, boolean dryRun) {
        int now = Integer.parseInt(edit.before().orElseThrow().known());
        int next = Integer.parseInt(edit.after().orElseThrow().known());
        if (edit.name().equals(Item.REPLICAS)) {
            remarks.refuse(
                    topic,
                    "its replication-factor is " + now
                            + ", and apply moves no data; see 'ottla partition move --help'");
        } else if (next < now) {
            remarks.refuse(topic, "it has " + now + " partitions, and cannot get fewer");
        } else if (TopicPurpose.of(topic.name()).isPresent()) {
            remarks.refuse(topic, "Ottla needs it with the partitions that it has");
        } else {
            if (dryRun) {
                remarks.warnings()
                        .add(topic.key().title() + ": with more partitions, keys may move to other partitions");
            }
            remarks.attempt(
                    topic,
                    () -> result(admin.createPartitions(
                                    Map.of(topic.name(), NewPartitions.increaseTo(next)),
                                    new CreatePartitionsOptions()
                                            .validateOnly(dryRun)
                                            .timeoutMs(CHANGE_TIMEOUT_MS))
                            .all()));
        }
    }

    private void delete(List<Change> changes, boolean dryRun) {
        List<String> names = changes.stream().map(change -> change.key().name()).toList();
        if (!dryRun) {
            var answers = admin.deleteTopics(names, new DeleteTopicsOptions().timeoutMs(CHANGE_TIMEOUT_MS))
                    .topicNameValues();
            changes.forEach(change -> remarks.attempt(
                    change.item(), () -> result(Present.in(answers, change.key().name()))));
            return;
        }
        var topics = admin.describeTopics(names, new DescribeTopicsOptions().includeAuthorizedOperations(true))
                .topicNameValues();
        for (Change change : changes) {
            remarks.lose(change, List.of("All its records will be lost for good, unless a backup keeps them."));
            remarks.attempt(change.item(), () -> {
                Set<AclOperation> rights =
                        result(Present.in(topics, change.key().name())).authorizedOperations();
                if (rights != null && !rights.contains(AclOperation.DELETE)) {
                    throw new TopicAuthorizationException("it needs DELETE on the topic");
                }
            });
        }
    }
}
