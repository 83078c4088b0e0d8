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
    private final DescribedGroup application;
    private final GroupReset offsets;

    /**
     * What a reset does.
     *
     * @param denials why the caller may not do all of it
     */
    public record Plan(
            List<GroupReset.Change> offsets, List<String> deletedTopics, List<String> warnings, List<String> denials) {}

    /** {@code offsets} is of the application's group, which exists. */
    public ApplicationReset(Admin admin, GroupReset offsets) {
        this.admin = admin;
        this.offsets = offsets;
        this.application = offsets.group().orElseThrow();
    }

    /**
     * The plan.
     *
     * @param intermediate inputs that the application writes itself; their records are skipped
     * @param kept topics that stay although they seem internal
     */
    public Plan plan(ResetTarget target, Set<String> intermediate, Set<String> kept) {
        List<String> warnings = new ArrayList<>();
        Set<String> internal = internalTopics(warnings);
        Set<String> inputs = new TreeSet<>(offsets.topics());
        inputs.removeAll(internal);
        requireAmong(inputs, intermediate, "input");
        requireAmong(internal, kept, "internal topic");
        inputs.removeAll(intermediate);
        internal.removeAll(kept);

        List<GroupReset.Change> changes = new ArrayList<>();
        List<String> denials = new ArrayList<>();
        for (GroupReset.Plan part : List.of(
                offsets.plan(partitionsOf(describe(inputs)), target, false),
                offsets.plan(partitionsOf(describe(intermediate)), new ResetTarget.Latest(), false))) {
            changes.addAll(part.changes());
            part.denial().ifPresent(denials::add);
        }
        Collection<TopicDescription> deleted = describe(internal);
        denialOfDeletion(deleted).ifPresent(denials::add);
        warnings.addAll(otherReaders(deleted));
        if (!Visibility.ofAllTopics(admin)) {
            warnings.add("ACLs may hide topics from you. Those are not reset.");
        }
        warnings.add("Records that the application has written to its outputs stay, and are written again.");
        warnings.add("Delete the local state of every instance before it starts, with cleanUp() or in its state.dir.");
        return new Plan(changes, List.copyOf(internal), warnings, denials);
    }

    /** A streams group knows its topics. For a classic one, their names tell. */
    private Set<String> internalTopics(List<String> warnings) {
        Set<String> topics =
                new TreeSet<>(KafkaResults.result(admin.listTopics().names()));
        if (application.type() == GroupType.STREAMS) {
            StreamsTopics own = StreamsTopics.of(admin, application);
            // An optimized table has its input as its changelog.
            topics.removeIf(
                    topic -> !own.internal().contains(topic) || own.sources().contains(topic));
            return topics;
        }
        topics.removeIf(topic -> !isNamedFor(application.id(), topic));
        for (GroupListing other : KafkaResults.result(admin.listGroups().all())) {
            if (other.groupId().length() > application.id().length()) {
                List<String> theirs = topics.stream()
                        .filter(topic -> isNamedFor(other.groupId(), topic))
                        .toList();
                if (topics.removeAll(Set.copyOf(theirs))) {
                    warnings.add("These topics stay, because they may belong to " + other.groupId() + ": "
                            + String.join(", ", theirs) + ".");
                }
            }
        }
        if (!Visibility.ofCluster(admin)) {
            warnings.add("ACLs may hide an application whose id begins with " + application.id()
                    + ". Check that all deleted topics are yours.");
        }
        return topics;
    }

    private static boolean isNamedFor(String id, String topic) {
        return topic.startsWith(id)
                && INTERNAL.matcher(topic.substring(id.length())).matches();
    }

    private void requireAmong(Set<String> known, Set<String> given, String kind) {
        for (String topic : given) {
            if (!known.contains(topic)) {
                throw new InvalidChoiceException(
                        topic + " is no " + kind + " of " + application.id() + "; it has " + known);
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
                .filter(group -> !group.equals(application.id()))
                .map(group -> "The group " + group + " also reads a topic that is deleted.")
                .toList();
    }
}
