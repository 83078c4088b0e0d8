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
import org.jspecify.annotations.Nullable;

/** What a registering broker has found on its disks, and what it has lost (safety rule R9). */
final class Findings {
    private final Optional<Set<TopicPlace>> found;
    private final Optional<Set<TopicPlace>> lost;
    private final Set<TopicPlace> regained;
    private final boolean lacksDirectory;

    /**
     * What a process has found.
     *
     * @param before the process that was registered before it, if one was
     */
    Findings(RegisterBroker process, @Nullable BrokerImage before) {
        lacksDirectory = before == null || !process.logDirs().containsAll(before.logDirs());
        found = process.logs().map(Findings::places);
        // The node's list of its logs lies in its quorum folder. Another folder's list may lack what the last process
        // created.
        boolean sameFolder = before != null && before.quorumDirectoryId().equals(process.quorumDirectoryId());
        Optional<Controller.LogChanges> changes = process.logChanges().filter(known -> sameFolder);
        lost = changes.map(known -> places(known.lost()));
        regained = places(process.logs().orElse(List.of()).stream()
                .filter(logs -> before != null
                        && process.logDirs().contains(logs.directoryId())
                        && !before.logDirs().contains(logs.directoryId()))
                .toList());
        changes.ifPresent(known -> regained.addAll(places(known.returned())));
    }

    /** Whether it lacks a log directory of the process before it, or nobody knows which that one had. */
    boolean lacksDirectory() {
        return lacksDirectory;
    }

    /** Whether its log of this partition is gone. Where the process cannot tell, a log that it has not found counts as gone. */
    boolean hasLost(TopicPlace place) {
        return lost.map(places -> places.contains(place))
                .or(() -> found.map(places -> !places.contains(place)))
                .orElse(lacksDirectory);
    }

    /** Whether it says that its log of this partition is not gone. */
    boolean hasKept(TopicPlace place) {
        return (lost.isPresent() || found.isPresent()) && !hasLost(place);
    }

    /** Whether it has a log that the process before it lacked: its folder was missing then, so the log is older than that. */
    boolean hasAgain(TopicPlace place) {
        return regained.contains(place);
    }

    private static Set<TopicPlace> places(List<LogsOfTopic> logs) {
        return logs.stream()
                .flatMap(topic -> topic.partitions().stream().map(number -> new TopicPlace(topic.topicId(), number)))
                .collect(Collectors.toCollection(HashSet::new));
    }
}
