package io.ottla.console.api;

import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.StreamsGroupDescription;
import org.apache.kafka.clients.admin.StreamsGroupMemberAssignment;
import org.apache.kafka.clients.admin.StreamsGroupMemberDescription;
import org.apache.kafka.clients.admin.StreamsGroupSubtopologyDescription;

/**
 * The topology of an application in a streams group, as {@code pages/streams/group-topology.js} draws it. The coordinator knows the
 * topics of each subtopology, but not its processors or its output topics.
 */
record StreamsTopology(String group, List<Part> subtopologies) {
    private static final Comparator<Part> BY_ID =
            Comparator.comparingInt((Part part) -> part.id().length()).thenComparing(Part::id);

    /** A subtopology, with the members that have some of its tasks. */
    record Part(
            String id,
            List<String> sources,
            List<InternalTopic> repartitionSources,
            List<String> repartitionSinks,
            List<InternalTopic> changelogs,
            List<Holder> members) {}

    /** The count is 0 until all topics of the application exist. */
    record InternalTopic(String name, int partitions) {}

    /** A member, and the partitions of its tasks in one subtopology. */
    record Holder(
            String id, String client, String host, List<Integer> active, List<Integer> standby, List<Integer> warmup) {}

    static StreamsTopology of(StreamsGroupDescription group) {
        return new StreamsTopology(
                group.groupId(),
                group.subtopologies().stream()
                        .map(part -> part(part, group.members()))
                        .sorted(BY_ID)
                        .toList());
    }

    private static Part part(
            StreamsGroupSubtopologyDescription part, Collection<StreamsGroupMemberDescription> members) {
        return new Part(
                part.subtopologyId(),
                part.sourceTopics().stream().sorted().toList(),
                topics(part.repartitionSourceTopics()),
                part.repartitionSinkTopics().stream().sorted().toList(),
                topics(part.stateChangelogTopics()),
                members.stream()
                        .map(member -> holder(member, part.subtopologyId()))
                        .filter(holder -> holder.active.size() + holder.standby.size() + holder.warmup.size() > 0)
                        .sorted(Comparator.comparing(Holder::client).thenComparing(Holder::id))
                        .toList());
    }

    private static List<InternalTopic> topics(Map<String, StreamsGroupSubtopologyDescription.TopicInfo> topics) {
        return topics.entrySet().stream()
                .map(topic -> new InternalTopic(topic.getKey(), topic.getValue().partitions()))
                .sorted(Comparator.comparing(InternalTopic::name))
                .toList();
    }

    private static Holder holder(StreamsGroupMemberDescription member, String subtopology) {
        StreamsGroupMemberAssignment tasks = member.assignment();
        return new Holder(
                member.memberId(),
                member.clientId(),
                member.clientHost().replaceFirst("^/", ""),
                partitions(tasks.activeTasks(), subtopology),
                partitions(tasks.standbyTasks(), subtopology),
                partitions(tasks.warmupTasks(), subtopology));
    }

    private static List<Integer> partitions(List<StreamsGroupMemberAssignment.TaskIds> tasks, String subtopology) {
        return tasks.stream()
                .filter(ids -> ids.subtopologyId().equals(subtopology))
                .flatMap(ids -> ids.partitions().stream())
                .sorted()
                .toList();
    }
}
