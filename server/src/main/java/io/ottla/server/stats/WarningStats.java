package io.ottla.server.stats;

import io.ottla.actors.health.state.Finding;
import io.ottla.actors.health.state.Warning;
import io.ottla.actors.health.state.WarningKind;
import io.ottla.actors.partition.PartitionHandle;
import io.ottla.protocol.Broker;
import io.ottla.web.health.NodeWarnings;
import io.ottla.web.metrics.BrokerStats.Trouble;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.common.TopicPartition;

/** Turns the broker's warnings into what the web server shows. */
public final class WarningStats {
    private static final int SHOWN_OF_A_KIND = 10;

    private WarningStats() {}

    /** Counts all of these warnings, and lists the first ten of each kind. Does not block. */
    public static NodeWarnings summary(List<Warning> warnings) {
        Map<String, Integer> counts = new LinkedHashMap<>();
        List<NodeWarnings.Entry> oldest = new ArrayList<>();
        for (WarningKind kind : WarningKind.values()) {
            List<Warning> ofKind = ofKind(warnings, kind);
            counts.put(kind.label(), ofKind.size());
            ofKind.stream().limit(SHOWN_OF_A_KIND).map(WarningStats::entry).forEach(oldest::add);
        }
        return new NodeWarnings(counts, oldest);
    }

    /** The summary with the counts that Kafka has too. Asks the disks. */
    static Trouble trouble(Broker broker, List<Warning> warnings) {
        Map<String, Integer> uncleanable = new LinkedHashMap<>();
        broker.logDirs().describe().forEach(directory -> uncleanable.put(directory.path(), 0));
        for (Warning warning : ofKind(warnings, WarningKind.COMPACTION)) {
            Optional.ofNullable(warning.finding().partition())
                    .map(broker.partitions()::find)
                    .map(PartitionHandle::directory)
                    .map(Path::toString)
                    .ifPresent(directory -> uncleanable.merge(directory, 1, Integer::sum));
        }
        return new Trouble(
                summary(warnings),
                uncleanable,
                ofKind(warnings, WarningKind.STALLED_FOLLOWER).size());
    }

    private static List<Warning> ofKind(List<Warning> warnings, WarningKind kind) {
        return warnings.stream().filter(warning -> warning.kind() == kind).toList();
    }

    private static NodeWarnings.Entry entry(Warning warning) {
        Finding finding = warning.finding();
        TopicPartition partition = finding.partition();
        return new NodeWarnings.Entry(
                finding.kind().label(),
                finding.subject(),
                partition == null ? null : partition.topic(),
                finding.reason(),
                warning.since().toEpochMilli());
    }
}
