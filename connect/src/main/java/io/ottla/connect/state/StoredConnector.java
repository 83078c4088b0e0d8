package io.ottla.connect.state;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A connector as the config topic describes it.
 *
 * @param version the offset of its configuration
 * @param fencing how many transactional producers may exist, and since which offset (KIP-618)
 * @param taskKeys how many tasks have a record, also from earlier generations
 */
public record StoredConnector(
        String name,
        Map<String, String> config,
        long version,
        Target target,
        Tasks tasks,
        Fencing fencing,
        int taskKeys) {
    /** The setting with the time without progress after which the connector's units are stalled. */
    public static final String STALL_MS = "ottla.stall.ms";

    /** One generation of tasks: the offset of its commit, the connector's configuration at that offset, and the commit's signature. */
    public record Tasks(
            long version, Map<String, String> connectorConfig, List<Map<String, String>> configs, String signature) {
        static final Tasks NONE = new Tasks(-1, Map.of(), List.of(), "");
    }

    /** The last task count record. */
    public record Fencing(long version, int taskCount) {
        static final Fencing NONE = new Fencing(-1, 0);
    }

    /** The connector's own limit for stalls. */
    Optional<Long> stallMs() {
        return Optional.ofNullable(config.get(STALL_MS))
                .map(String::strip)
                .filter(digits -> digits.matches("\\d{1,15}"))
                .map(Long::valueOf);
    }

    /** The tasks that ought to exist. */
    public List<Unit> taskUnits() {
        return IntStream.range(0, target == Target.STOPPED ? 0 : tasks.configs().size())
                .mapToObj(task -> new Unit(name, task))
                .toList();
    }

    /** The connector object and its tasks. */
    public List<Unit> units() {
        return Stream.concat(Stream.of(Unit.of(name)), taskUnits().stream()).toList();
    }

    /** Whether the producers of earlier task generations were fenced. */
    public boolean isFenced() {
        return fencing.version() >= tasks.version();
    }

    /** How many producers to fence. A single task fences its single predecessor by itself. */
    public int producersToFence() {
        return fencing.taskCount() == 1 && tasks.configs().size() == 1 ? 0 : fencing.taskCount();
    }
}
