package io.ottla.connect.state;

import java.util.List;
import java.util.Map;

/**
 * A unit that this node is to run.
 *
 * @param version the offset of the connector's configuration, or of the commit of its tasks
 * @param epoch see {@link Placement#epoch}
 */
public record Assignment(
        Unit unit,
        long version,
        long epoch,
        Target target,
        Map<String, String> connectorConfig,
        Map<String, String> taskConfig) {
    /** This node's share of a connector. Transactional tasks wait until their predecessors are fenced. */
    public static List<Assignment> of(StoredConnector connector, Placement placement, boolean transactional) {
        return connector.units().stream()
                .filter(unit -> !unit.hasTask() || !transactional || connector.isFenced())
                .flatMap(unit -> placement.epoch(unit).map(epoch -> ofUnit(connector, unit, epoch)).stream())
                .toList();
    }

    private static Assignment ofUnit(StoredConnector connector, Unit unit, long epoch) {
        StoredConnector.Tasks tasks = connector.tasks();
        return unit.hasTask()
                ? new Assignment(
                        unit,
                        tasks.version(),
                        epoch,
                        connector.target(),
                        tasks.connectorConfig(),
                        tasks.configs().get(unit.task()))
                : new Assignment(unit, connector.version(), epoch, connector.target(), connector.config(), Map.of());
    }

    /** A copy of this assignment with other connector settings. */
    public Assignment withConnectorConfig(Map<String, String> config) {
        return new Assignment(unit, version, epoch, target, config, taskConfig);
    }

    /** Whether the two differ at most by a pause, so that no restart is needed. */
    public boolean continues(Assignment other) {
        return unit.equals(other.unit)
                && version == other.version
                && epoch == other.epoch
                && (target == Target.STOPPED) == (other.target == Target.STOPPED);
    }
}
