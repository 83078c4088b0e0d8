package io.ottla.streams.runtime;

import io.ottla.streams.task.OffsetMetadata;
import io.ottla.streams.task.Placement;
import io.ottla.streams.topology.SinkSpec;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.streams.StreamsConfig;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds the {@link Placement} of an application's state. Builds whose commits name no placement used the inner key, and their
 * state is only found that way. All evidence is in the cluster, so every instance decides alike, with or without local state.
 */
final class WindowedKeys {
    static final String SETTING = "windowed.key.placement";
    private static final Logger LOG = LoggerFactory.getLogger(WindowedKeys.class);

    private volatile @Nullable Placement placement;

    /** Refuses an unknown value of the setting. */
    WindowedKeys(StreamsConfig config) {
        Object given = config.originals().getOrDefault(SETTING, "auto");
        placement = switch (String.valueOf(given).trim().toLowerCase(Locale.ROOT)) {
            case "auto" -> null;
            case "whole" -> Placement.WHOLE;
            case "inner" -> Placement.INNER;
            default -> throw new ConfigException(SETTING, given, "use auto, whole or inner");
        };
    }

    /** Empty until the instance has its first assignment. */
    Optional<Placement> placement() {
        return Optional.ofNullable(placement);
    }

    /** Call before a task starts. The first call waits for the brokers if a sink depends on the placement. */
    void decide(Instance app) {
        if (placement == null) {
            decideOnce(app);
        }
    }

    private synchronized void decideOnce(Instance app) {
        if (placement != null) {
            return;
        }
        List<SinkSpec> sinks = app.plan.windowedSinks();
        Placement found = sinks.isEmpty() ? Placement.WHOLE : find(app, sinks);
        if (found == Placement.INNER) {
            LOG.warn(
                    "Application {} keeps partitioning windowed keys by their inner key at {}, because its state is placed so."
                            + " Kafka Streams hashes the whole key and would not find that state. To change over, stop all"
                            + " instances and reset the application, or use a new application.id. {}=inner keeps the"
                            + " placement without this warning",
                    app.applicationId,
                    sinks.stream()
                            .map(sink -> Objects.requireNonNullElse(sink.topic(), sink.name()))
                            .toList(),
                    SETTING);
        }
        placement = found;
    }

    private static Placement find(Instance app, List<SinkSpec> sinks) {
        List<OffsetAndMetadata> commits = commits(app);
        return named(commits)
                .or(() -> new PlacementSample(app).find(sinks, !commits.isEmpty()))
                // Another instance may have committed, and purged the records, since the first look.
                .or(() -> named(commits(app)))
                .orElse(commits.isEmpty() ? Placement.WHOLE : Placement.INNER);
    }

    /** This engine names its placement in each commit. Only Kafka's library commits a leader epoch. */
    private static Optional<Placement> named(List<OffsetAndMetadata> commits) {
        return commits.stream()
                .flatMap(commit -> OffsetMetadata.placement(commit.metadata()).stream())
                .reduce((first, second) -> first == second ? first : Placement.INNER)
                .or(() -> commits.stream()
                        .filter(commit -> commit.leaderEpoch().isPresent())
                        .findAny()
                        .map(ofKafka -> Placement.WHOLE));
    }

    /** The commits that tasks have made for the current inputs. Offsets that a reset has set have no metadata. */
    private static List<OffsetAndMetadata> commits(Instance app) {
        return Instance.await(
                        app.admin.listConsumerGroupOffsets(app.applicationId).partitionsToOffsetAndMetadata())
                .entrySet()
                .stream()
                .filter(commit -> commit.getValue() != null
                        && !commit.getValue().metadata().isEmpty()
                        && app.plan.subtopologies().stream()
                                .anyMatch(part -> part.reads(commit.getKey().topic())))
                .map(Map.Entry::getValue)
                .toList();
    }
}
