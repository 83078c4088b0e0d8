package io.ottla.streams.runtime.earlier;

import io.ottla.streams.runtime.Brokers;
import io.ottla.streams.runtime.Instance;
import io.ottla.streams.runtime.Settings;
import io.ottla.streams.runtime.restore.LocalState;
import io.ottla.streams.task.OffsetMetadata;
import io.ottla.streams.topology.TopicNames;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.ListOffsetsOptions;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Notices that this version would leave state of the previous run behind: a store or a repartition was renamed, or a changelog is gone. */
public record AbandonedState(Instance app, LocalState state) {
    private static final Logger LOG = LoggerFactory.getLogger(AbandonedState.class);

    /** Describes a renamed store, or a renamed repartition topic with unread records. */
    public Optional<String> find(Set<String> missing, Set<String> allTopics) {
        return renamedStore(missing, allTopics).or(() -> renamedRepartition(missing, allTopics));
    }

    private Optional<String> renamedRepartition(Set<String> missing, Set<String> allTopics) {
        Set<String> used = app.plan().repartitionTopics().keySet();
        Set<String> unused = allTopics.stream()
                .filter(topic ->
                        TopicNames.isRepartition(app.settings().applicationId(), topic) && !used.contains(topic))
                .collect(Collectors.toSet());
        if (unused.isEmpty()
                || Collections.disjoint(missing, used)
                || app.settings().mayAbandonState()) {
            return Optional.empty();
        }
        Map<TopicPartition, OffsetAndMetadata> commits = app.brokers().commits();
        commits.keySet().removeIf(partition -> !unused.contains(partition.topic()));
        Map<TopicPartition, Long> ends =
                Brokers.await(app.brokers().endOffsets(commits.keySet(), new ListOffsetsOptions()));
        Set<String> left = new TreeSet<>();
        Set<String> unread = new TreeSet<>();
        commits.forEach((partition, commit) -> {
            left.add(partition.topic());
            // The last offset may be a transaction's marker.
            if (ends.getOrDefault(partition, 0L) > commit.offset() + 1) {
                unread.add(partition.topic());
            }
        });
        if (unread.isEmpty() && !left.isEmpty()) {
            LOG.warn("This version does not read {}. Records that an older instance still writes there are lost", left);
        }
        return unread.isEmpty()
                ? Optional.empty()
                : Optional.of("this version would never process the records that wait in " + unread
                        + "; give the repartitions their old names, let the old version finish while its inputs pause, or set "
                        + Settings.ALLOW_ABANDONMENT + "=true");
    }

    /** Warns about changelogs that fell out of use earlier, or at an unknown time. */
    private Optional<String> renamedStore(Set<String> missing, Set<String> allTopics) {
        Set<String> fresh = changelogs(missing);
        Set<String> unused = changelogs(allTopics);
        unused.removeAll(app.changelogTopics());
        if (fresh.isEmpty() || unused.isEmpty() || app.settings().mayAbandonState()) {
            return Optional.empty();
        }
        Set<Integer> previous = previousChangelogs();
        List<String> abandoned = unused.stream()
                .filter(name -> previous.contains(name.hashCode()))
                .toList();
        if (!abandoned.isEmpty()) {
            return Optional.of("the state in " + abandoned + " is no longer used while " + fresh
                    + " would start empty; give the stores their old names or set " + Settings.ALLOW_ABANDONMENT
                    + "=true");
        }
        // The id of another application may begin with this one's.
        for (var group : Brokers.await(app.brokers().admin().listGroups().valid())) {
            if (group.groupId().length() > app.settings().applicationId().length()) {
                unused.removeIf(topic -> topic.startsWith(group.groupId() + "-"));
            }
        }
        if (!unused.isEmpty()) {
            LOG.warn(
                    "The changelogs {} start empty, and {} are not used. If a store was renamed, give it its old name again",
                    fresh,
                    unused);
        }
        return Optional.empty();
    }

    /** Those of the missing topics that the last run wrote as changelogs. Empty after a reset of any input. */
    public Set<String> lost(Set<String> missing) {
        Set<String> lost = changelogs(missing);
        if (lost.isEmpty() || app.settings().mayAbandonState()) {
            return Set.of();
        }
        List<OffsetAndMetadata> commits = PastCommits.withResets(app);
        List<Set<Integer>> named = namedChangelogs(commits);
        if (named.isEmpty() || commits.stream().anyMatch(PastCommits::isReset)) {
            return Set.of();
        }
        // The commit of a quiet input may be older than the removal of a store.
        lost.removeIf(topic -> !named.stream().allMatch(hashes -> hashes.contains(topic.hashCode())));
        return lost;
    }

    private static List<Set<Integer>> namedChangelogs(List<OffsetAndMetadata> commits) {
        return commits.stream()
                .flatMap(commit -> OffsetMetadata.marks(commit.metadata()).changelogs().stream())
                .toList();
    }

    private Set<String> changelogs(Set<String> topics) {
        return topics.stream()
                .filter(name -> name.startsWith(app.settings().applicationId() + "-") && name.endsWith("-changelog"))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** The hash codes of their names, from the last commits. If those name none, the local checkpoints tell. */
    private Set<Integer> previousChangelogs() {
        List<OffsetAndMetadata> commits = PastCommits.of(app);
        List<Set<Integer>> named = namedChangelogs(commits);
        if (!named.isEmpty() || commits.isEmpty()) {
            return named.stream().flatMap(Set::stream).collect(Collectors.toSet());
        }
        return state.checkpoints().values().stream()
                .flatMap(offsets -> offsets.keySet().stream())
                .map(changelog -> changelog.topic().hashCode())
                .collect(Collectors.toSet());
    }
}
