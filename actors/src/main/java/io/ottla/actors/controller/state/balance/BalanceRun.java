package io.ottla.actors.controller.state.balance;

import io.ottla.actors.metadata.ConfigResource;
import io.ottla.actors.metadata.MetadataEvent;
import io.ottla.actors.metadata.MetadataImage;
import io.ottla.balance.BalanceMode;
import io.ottla.balance.BalanceOrder;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What the balancer is working on. It is stored as settings of a reserved topic name, so a new controller goes on with it (safety rule B6).
 *
 * @param executing whether an operator has asked to run the plan once
 * @param started the goals whose moves have begun; they go on until they are fully met
 * @param draining the log directories that an operator empties
 * @param orderedAt the metadata's sequence number at the operator's last order; a new value ends the settling time and the cooldowns
 */
public record BalanceRun(boolean executing, Set<Goal> started, Set<DirectoryName> draining, long orderedAt) {
    /** The config resource that stores the run. Clients describe it to read the plan, and alter it to give orders. */
    public static final ConfigResource PLACE = ConfigResource.topic(BalanceOrder.RESOURCE);

    private static final String EXECUTE = "execute";
    private static final String DRAIN = "drain";
    private static final String STARTED = "started";
    private static final String ORDERED_AT = "ordered.at";
    private static final String DEFAULT_MODE = "default.mode";

    /** Separates the items of a stored list. It is the only character that a path cannot contain. */
    private static final String SEPARATOR = "\0";

    public BalanceRun {
        started = Set.copyOf(started);
        draining = Set.copyOf(draining);
    }

    /** The run that this image stores. */
    public static BalanceRun of(MetadataImage image) {
        Map<String, String> stored = image.config(PLACE);
        List<String> goals = items(stored, STARTED).toList();
        return new BalanceRun(
                stored.containsKey(EXECUTE),
                Stream.of(Goal.values())
                        .filter(goal -> goals.contains(goal.label()))
                        .collect(Collectors.toSet()),
                items(stored, DRAIN)
                        .flatMap(text -> DirectoryName.parse(text).stream())
                        .collect(Collectors.toSet()),
                Long.parseLong(stored.getOrDefault(ORDERED_AT, "0")));
    }

    private static Stream<String> items(Map<String, String> stored, String name) {
        return Stream.of(stored.getOrDefault(name, "").split(SEPARATOR, -1));
    }

    /**
     * The event that makes {@code auto} the default mode of a new cluster. Such a cluster has pinned every
     * manual placement, so the balancer may move all other partitions.
     */
    public static MetadataEvent ofNewCluster() {
        return new MetadataEvent.ConfigChanged(PLACE, DEFAULT_MODE, Optional.of(BalanceMode.AUTO.label()));
    }

    static BalanceMode defaultMode(MetadataImage image) {
        return image.config(PLACE).containsKey(DEFAULT_MODE) ? BalanceMode.AUTO : BalanceMode.PLAN;
    }

    /** Whether the plan is being run, by an operator's order or because a goal has begun. */
    public boolean isActive() {
        return executing || !started.isEmpty();
    }

    /** The events that store this run in place of the image's. */
    public List<MetadataEvent> storedIn(MetadataImage image) {
        Map<String, String> wanted = new TreeMap<>();
        wanted.put(EXECUTE, executing ? "true" : "");
        wanted.put(STARTED, joined(started.stream().map(Goal::label)));
        wanted.put(DRAIN, joined(draining.stream().map(DirectoryName::toString)));
        wanted.put(ORDERED_AT, orderedAt == 0 ? "" : Long.toString(orderedAt));
        List<MetadataEvent> events = new ArrayList<>();
        wanted.forEach((name, value) -> {
            if (!image.config(PLACE).getOrDefault(name, "").equals(value)) {
                events.add(new MetadataEvent.ConfigChanged(
                        PLACE, name, Optional.of(value).filter(text -> !text.isEmpty())));
            }
        });
        return events;
    }

    private static String joined(Stream<String> items) {
        return items.sorted().collect(Collectors.joining(SEPARATOR));
    }
}
