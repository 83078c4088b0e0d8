package io.ottla.streams.runtime.earlier;

import io.ottla.streams.runtime.Instance;
import io.ottla.streams.task.OffsetMetadata;
import io.ottla.streams.task.Placement;
import io.ottla.streams.topology.SinkSpec;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.streams.StreamsConfig;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Finds the {@link Placement} of an application's state. Releases whose commits name no placement used the inner key. */
public final class WindowedKeys {
    /** The setting that fixes the placement. */
    public static final String SETTING = "windowed.key.placement";

    private static final Logger LOG = LoggerFactory.getLogger(WindowedKeys.class);

    private WindowedKeys() {}

    /** Empty if the cluster is to tell. Refuses an unknown value of the setting. */
    public static Optional<Placement> configured(StreamsConfig config) {
        Object given = config.originals().getOrDefault(SETTING, "auto");
        return switch (String.valueOf(given).trim().toLowerCase(Locale.ROOT)) {
            case "auto" -> Optional.empty();
            case "whole" -> Optional.of(Placement.WHOLE);
            case "inner" -> Optional.of(Placement.INNER);
            default -> throw new ConfigException(SETTING, given, "use auto, whole or inner");
        };
    }

    static Placement find(Instance app) {
        List<SinkSpec> sinks = app.plan().windowedSinks();
        Placement found = sinks.isEmpty() ? Placement.WHOLE : find(app, sinks);
        if (found == Placement.INNER) {
            LOG.warn(
                    "Application {} keeps partitioning windowed keys by their inner key at {}, because its state is placed so."
                            + " Kafka Streams hashes the whole key and would not find that state. To change over, stop all"
                            + " instances and run 'ottla streams reset', or use a new application.id. {}=inner keeps the"
                            + " placement without this warning",
                    app.settings().applicationId(),
                    sinks.stream()
                            .map(sink -> Objects.requireNonNullElse(sink.topic(), sink.name()))
                            .toList(),
                    SETTING);
        }
        return found;
    }

    private static Placement find(Instance app, List<SinkSpec> sinks) {
        List<OffsetAndMetadata> commits = PastCommits.of(app);
        return named(commits)
                .or(() -> new PlacementSample(app).find(sinks, !commits.isEmpty()))
                // Another instance may have committed, and purged the records, since the first look.
                .or(() -> named(PastCommits.of(app)))
                .orElse(commits.isEmpty() ? Placement.WHOLE : Placement.INNER);
    }

    /** This engine names its placement in each commit. Of the commits that name none, only Kafka's have a leader epoch. */
    private static Optional<Placement> named(List<OffsetAndMetadata> commits) {
        return commits.stream()
                .flatMap(commit -> OffsetMetadata.marks(commit.metadata()).placement().stream())
                .reduce((first, second) -> first == second ? first : Placement.INNER)
                .or(() -> commits.stream()
                        .filter(commit -> commit.leaderEpoch().isPresent())
                        .findAny()
                        .map(ofKafka -> Placement.WHOLE));
    }
}
