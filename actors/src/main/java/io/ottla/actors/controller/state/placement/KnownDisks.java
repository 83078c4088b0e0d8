package io.ottla.actors.controller.state.placement;

import io.ottla.actors.config.Cordon;
import io.ottla.actors.controller.Controller;
import io.ottla.actors.controller.LoadReport;
import io.ottla.actors.metadata.MetadataImage;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * What the controller knows of the brokers' log directories, from their last reports. It is not journaled, so a broker counts as open and
 * not full until it has reported to this controller.
 */
public record KnownDisks(Map<Integer, List<Directory>> byBroker) implements Controller.Internal {
    /** Before the first report. */
    public static final KnownDisks NONE = new KnownDisks(Map.of());

    /**
     * One directory.
     *
     * @param full whether it is above {@code ottla.balance.disk.high.percent}, or has failed
     */
    public record Directory(String path, boolean cordonedAtStart, boolean full, boolean holdsJournal) {}

    /** A copy that is updated with these reports. A registered broker without a report keeps its known directories. */
    public KnownDisks with(Collection<LoadReport> reports, Set<Integer> registered, int highPercent) {
        Map<Integer, List<Directory>> next = new HashMap<>(byBroker);
        for (LoadReport report : reports) {
            next.put(
                    report.brokerId(),
                    report.directories().stream()
                            .map(one -> new Directory(
                                    one.path(),
                                    one.cordonedAtStart(),
                                    one.failed() || one.isAbove(highPercent),
                                    one.holdsJournal()))
                            .toList());
        }
        next.keySet().retainAll(registered);
        return new KnownDisks(Map.copyOf(next));
    }

    public List<Directory> of(int broker) {
        return byBroker.getOrDefault(broker, List.of());
    }

    /** Whether all directories of the broker are cordoned, so that it takes no new replica. */
    public boolean isCordoned(MetadataImage image, int broker) {
        return of(broker).isEmpty()
                ? Cordon.dynamic(image, broker).filter(Cordon::coversAll).isPresent()
                : open(image, broker).isEmpty();
    }

    /** Whether all its directories that are not cordoned are full. */
    public boolean isFull(MetadataImage image, int broker) {
        return !of(broker).isEmpty() && open(image, broker).stream().allMatch(Directory::full);
    }

    /** The broker's directories that are not cordoned. */
    public List<Directory> open(MetadataImage image, int broker) {
        Optional<Cordon> cordon = Cordon.dynamic(image, broker);
        return of(broker).stream()
                .filter(one -> !cordon.map(set -> set.covers(one.path())).orElse(one.cordonedAtStart()))
                .toList();
    }
}
