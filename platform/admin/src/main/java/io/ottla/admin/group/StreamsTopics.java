package io.ottla.admin.group;

import io.ottla.clients.KafkaResults;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.StreamsGroupDescription;
import org.apache.kafka.common.GroupType;

/** The topics of a streams group's topology. Other groups have none. */
public record StreamsTopics(Set<String> sources, Set<String> internal) {
    /** Asks the cluster. Blocks. */
    public static StreamsTopics of(Admin admin, DescribedGroup group) {
        StreamsTopics topics = new StreamsTopics(new TreeSet<>(), new TreeSet<>());
        if (group.type() == GroupType.STREAMS) {
            StreamsGroupDescription found = Objects.requireNonNull(KafkaResults.result(
                            admin.describeStreamsGroups(List.of(group.id())).all())
                    .get(group.id()));
            found.subtopologies().forEach(part -> {
                topics.sources.addAll(part.sourceTopics());
                topics.internal.addAll(part.repartitionSourceTopics().keySet());
                topics.internal.addAll(part.stateChangelogTopics().keySet());
            });
            // An optimized table has its input as its changelog.
            topics.internal.removeAll(topics.sources);
        }
        return topics;
    }
}
