package io.ottla.coordinators.group.state.assignor;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The assignors that a broker offers to consumer groups; the first is the default. */
public final class Assignors {
    private static final List<Assignor> ALL = List.of(new UniformAssignor(), new RangeAssignor());

    /** Kafka takes the names of classes as well, and those of its own assignors mean the same here. */
    private static final Map<String, String> KAFKAS_CLASSES = Map.of(
            "org.apache.kafka.coordinator.group.assignor.UniformAssignor", "uniform",
            "org.apache.kafka.coordinator.group.assignor.RangeAssignor", "range");

    private final Map<String, Assignor> offered;

    private Assignors(Map<String, Assignor> offered) {
        this.offered = offered;
    }

    /** Those of the names, in their order; all there are without a name. The check of the settings lets no other names pass. */
    public static Assignors of(List<String> names) {
        Map<String, Assignor> offered = new LinkedHashMap<>();
        names.forEach(name -> ALL.stream()
                .filter(assignor -> assignor.name().equals(KAFKAS_CLASSES.getOrDefault(name, name)))
                .forEach(assignor -> offered.put(assignor.name(), assignor)));
        if (offered.isEmpty()) {
            ALL.forEach(assignor -> offered.put(assignor.name(), assignor));
        }
        return new Assignors(offered);
    }

    /** The offered assignor of this name. */
    public Optional<Assignor> find(String name) {
        return Optional.ofNullable(offered.get(name));
    }

    /** The one for groups whose members want none in particular. */
    public Assignor standard() {
        return offered.values().iterator().next();
    }

    /** The names of those offered, the default first. */
    public Set<String> names() {
        return offered.keySet();
    }
}
