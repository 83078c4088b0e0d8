package io.ottla.admin.group;

import io.ottla.admin.InvalidChoiceException;
import io.ottla.admin.Visibility;
import io.ottla.clients.KafkaResults;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.DescribeTopicsOptions;
import org.apache.kafka.clients.admin.GroupListing;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.GroupType;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AclOperation;

/** Plans the reset of a Kafka Streams application: its internal topics go, and its inputs are read again. Changes nothing. Blocks. */
public final class ApplicationReset {
    /** What follows the application's id in the name of a changelog, a repartition topic, or a topic of a foreign-key join. */
    private static final Pattern INTERNAL =
            Pattern.compile("-.+-(changelog|repartition|subscription-(registration|response)-topic)"
                    + "|-KTABLE-FK-JOIN-SUBSCRIPTION-(REGISTRATION|RESPONSE)-\\d+-topic");

    private final Admin admin;
    private final String id;

    /** Only a streams group knows its topics. */
    private final Optional<DescribedGroup> streamsGroup;

    private final GroupReset offsets;

    /**
     * What a reset does.
     *
     * @param obstacles why it cannot be done yet
     */
    public record Plan(
            List<GroupReset.Change> offsets,
            List<String> deletedTopics,
            List<String> warnings,
            List<String> obstacles) {}

    /**
     * What the operator says about topics.
     *
     * @param intermediate inputs that the application writes itself; their records are skipped
     * @param kept topics that are not internal although their names say so
     * @param deleted internal topics whose names also fit another application
     */
    public record Choices(Set<String> intermediate, Set<String> kept, Set<String> deleted) {}

    /** {@code offsets} is of the application's group, which may have expired. */
    public ApplicationReset(Admin admin, String id, GroupReset offsets) {
        this.admin = admin;
        this.offsets = offsets;
        this.id = id;
        this.streamsGroup = offsets.group().filter(group -> group.type() == GroupType.STREAMS);
    }

    /** The plan that moves the inputs to this target. */
    public Plan plan(ResetTarget target, Choices choices) {
        Set<String> internal = internalTopics();
        requireAmong(internal, choices.kept(), "internal topic");
        internal.removeAll(choices.kept());
        requireAmong(internal, choices.deleted(), "internal topic");
        Set<String> inputs = readTopics();
        inputs.removeAll(internal);
        requireAmong(inputs, choices.intermediate(), "input");
        inputs.removeAll(choices.intermediate());

        List<GroupReset.Change> changes = new ArrayList<>();
        List<String> obstacles = doubts(internal, choices.deleted());
        for (GroupReset.Plan part : List.of(
                offsets.plan(partitionsOf(describe(inputs)), target, false),
                offsets.plan(partitionsOf(describe(choices.intermediate())), new ResetTarget.Latest(), false))) {
            changes.addAll(part.changes());
            part.denial().ifPresent(obstacles::add);
        }
        List<TopicDescription> deleted = describe(internal);
        denialOfDeletion(deleted).ifPresent(obstacles::add);
        return new Plan(changes, List.copyOf(internal), warnings(target, deleted), obstacles);
    }

    private List<String> warnings(ResetTarget target, List<TopicDescription> deleted) {
        List<String> warnings = new ArrayList<>(otherReaders(deleted));
        if (!Visibility.ofTopicsUnder(admin, id + "-")) {
            warnings.add(
                    "ACLs may hide topics under the prefix " + id
                            + "- from you. An internal topic that is not listed here stays, and its state counts the inputs twice.");
        } else if (!Visibility.ofAllTopics(admin)) {
            warnings.add(
                    "ACLs may hide topics and applications from you. Check that the list has all of yours, and no others.");
        }
        if (!(target instanceof ResetTarget.Earliest)) {
            warnings.add("Tables lose the rows before the new offsets. To keep them, then run: ottla group reset " + id
                    + " --topic TOPIC --to-earliest --execute");
        }
        warnings.add("Records that the application has written to its outputs stay, and are written again.");
        warnings.add("Delete the local state of every instance before it starts, with cleanUp() or in its state.dir.");
        return warnings;
    }

    private Set<String> readTopics() {
        return offsets.positions().offsets().keySet().stream()
                .map(TopicPartition::topic)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** Without a streams group, their names tell. */
    private Set<String> internalTopics() {
        Set<String> topics =
                new TreeSet<>(KafkaResults.result(admin.listTopics().names()));
        if (streamsGroup.isPresent()) {
            topics.retainAll(StreamsTopics.of(admin, streamsGroup.get()).internal());
            return topics;
        }
        // No application commits offsets in its own changelogs, so such a topic is an input.
        Set<String> read = readTopics();
        topics.removeIf(topic -> !isNamedFor(id, topic) || (topic.endsWith("-changelog") && read.contains(topic)));
        return topics;
    }

    /** A sentence for each other group whose id also fits the names of topics about which the operator has said nothing. */
    private List<String> doubts(Set<String> internal, Set<String> confirmed) {
        List<String> doubts = new ArrayList<>();
        if (streamsGroup.isPresent()) {
            return doubts;
        }
        for (GroupListing other : KafkaResults.result(admin.listGroups().all())) {
            List<String> shared = internal.stream()
                    .filter(topic -> isNamedFor(other.groupId(), topic) && !confirmed.contains(topic))
                    .toList();
            if (!shared.isEmpty() && !other.groupId().equals(id)) {
                doubts.add("These topics may belong to " + other.groupId() + ": " + String.join(", ", shared)
                        + ". Name each with --keep or --delete.");
            }
        }
        return doubts;
    }

    /** Whether a topic has the name of an internal topic of this application. */
    public static boolean isNamedFor(String id, String topic) {
        return topic.startsWith(id)
                && INTERNAL.matcher(topic.substring(id.length())).matches();
    }

    private void requireAmong(Set<String> known, Set<String> given, String kind) {
        for (String topic : given) {
            if (!known.contains(topic)) {
                throw new InvalidChoiceException(topic + " is no " + kind + " of " + id + "; it has " + known);
            }
        }
    }

    private List<TopicDescription> describe(Set<String> topics) {
        Map<String, TopicDescription> found = KafkaResults.result(
                admin.describeTopics(topics, new DescribeTopicsOptions().includeAuthorizedOperations(true))
                        .allTopicNames());
        return topics.stream().sorted().map(found::get).toList();
    }

    private static List<TopicPartition> partitionsOf(Collection<TopicDescription> topics) {
        return topics.stream()
                .flatMap(topic -> topic.partitions().stream()
                        .map(partition -> new TopicPartition(topic.name(), partition.partition())))
                .toList();
    }

    private static Optional<String> denialOfDeletion(Collection<TopicDescription> topics) {
        List<String> denied = topics.stream()
                .filter(topic -> topic.authorizedOperations() != null
                        && !topic.authorizedOperations().contains(AclOperation.DELETE))
                .map(TopicDescription::name)
                .toList();
        return denied.isEmpty()
                ? Optional.empty()
                : Optional.of("You need DELETE on " + String.join(", ", denied) + ".");
    }

    private List<String> otherReaders(Collection<TopicDescription> deleted) {
        return GroupCommits.of(admin, partitionsOf(deleted)).byGroup().keySet().stream()
                .filter(group -> !group.equals(id))
                .map(group -> "The group " + group + " also reads a topic that is deleted.")
                .toList();
    }
}
