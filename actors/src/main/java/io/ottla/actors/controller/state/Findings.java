package io.ottla.actors.controller.state;

import io.ottla.actors.controller.Controller;
import io.ottla.actors.controller.Controller.LogsOfTopic;
import io.ottla.actors.controller.Controller.RegisterBroker;
import io.ottla.actors.controller.state.partition.TopicPlace;
import io.ottla.actors.metadata.BrokerImage;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.kafka.common.Uuid;
import org.jspecify.annotations.Nullable;

/** What a registering broker has found on its disks, and what it has lost (safety rule R9). */
final class Findings {
    private final Optional<Set<TopicPlace>> found;
    private final Optional<Set<TopicPlace>> lost;
    private final Set<TopicPlace> regained;
    private final boolean lacksDirectory;

    /** The topics whose logs a crash of the previous process may have shortened; empty for all. */
    private final Optional<Set<Uuid>> unforced;

    /**
     * Compares the logs and directories of a registering process with those of the broker's previous process.
     *
     * @param before the previous registration of the broker; null if there is none
     */
    Findings(RegisterBroker process, @Nullable BrokerImage before) {
        lacksDirectory = before == null || !process.logDirs().containsAll(before.logDirs());
        found = process.logs().map(Findings::places);
        // The node keeps the list of its logs in its quorum folder. The list in another quorum folder may lack logs
        // that the previous process created, so it is not trusted.
        boolean sameFolder = before != null && before.quorumDirectoryId().equals(process.quorumDirectoryId());
        Optional<Controller.LogChanges> changes = process.logChanges().filter(known -> sameFolder);
        lost = changes.map(known -> places(known.lost()));
        unforced = changes.flatMap(Controller.LogChanges::forced)
                .filter(forced -> before != null && forced.incarnation().equals(before.incarnation()))
                .map(forced -> Set.copyOf(forced.except()));
        regained = places(process.logs().orElse(List.of()).stream()
                .filter(logs -> before != null
                        && process.logDirs().contains(logs.directoryId())
                        && !before.logDirs().contains(logs.directoryId()))
                .toList());
        changes.ifPresent(known -> regained.addAll(places(known.returned())));
    }

    /** Whether the process lacks a log directory of the previous process, or no previous process is known. */
    boolean lacksDirectory() {
        return lacksDirectory;
    }

    /**
     * Whether the broker has lost its log of this partition. Without a trusted list of lost logs, any log that it has not found is lost.
     */
    boolean hasLost(TopicPlace place) {
        return lost.map(places -> places.contains(place))
                .or(() -> found.map(places -> !places.contains(place)))
                .orElse(lacksDirectory);
    }

    /** Whether the process has reported its logs, and this partition's is not lost. */
    boolean hasKept(TopicPlace place) {
        return (lost.isPresent() || found.isPresent()) && !hasLost(place);
    }

    /** Whether the process has a log that the previous process lacked. That log dates from before the previous process ran. */
    boolean hasAgain(TopicPlace place) {
        return regained.contains(place);
    }

    /** Whether the previous process has forced each record of this log before it counted for it (safety rule M13). */
    boolean wasForced(TopicPlace place) {
        return unforced.filter(topics -> !topics.contains(place.topicId())).isPresent();
    }

    private static Set<TopicPlace> places(List<LogsOfTopic> logs) {
        return logs.stream()
                .flatMap(topic -> topic.partitions().stream().map(number -> new TopicPlace(topic.topicId(), number)))
                .collect(Collectors.toCollection(HashSet::new));
    }
}
