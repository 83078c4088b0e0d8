package io.ottla.server.cli.group;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.core.JsonProcessingException;
import io.ottla.admin.group.GroupPositions;
import io.ottla.server.cli.command.Await;
import io.ottla.server.cli.command.CommandFailure;
import io.ottla.server.cli.command.FailureMessages;
import io.ottla.server.cli.options.ClusterOptions;
import io.ottla.server.cli.output.Console;
import io.ottla.server.cli.output.JsonOutput;
import io.ottla.text.TextFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Clock;
import java.time.LocalDateTime;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/**
 * A group's offsets before a reset, saved for {@code ottla group undo}.
 *
 * @param group whose
 * @param offsets of each partition that was moved
 * @param shareGroup true for a share group; otherwise absent
 * @param clusterId absent if the user has removed it, to apply the file to another cluster
 * @param topicIds by the topics' names
 */
record UndoFile(
        String group,
        List<Was> offsets,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Boolean shareGroup,
        @Nullable String clusterId,
        @Nullable Map<String, String> topicIds) {
    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("yyyyMMdd-HHmmss");

    /**
     * What was committed for a partition; absent if nothing was. Programs such as Kafka Streams keep what they need in the metadata.
     * {@code newOffset} took its place.
     */
    record Was(
            String topic,
            @JsonProperty(required = true) int partition,
            @JsonProperty(required = true) @Nullable Long committedOffset,
            @Nullable Integer leaderEpoch,
            @Nullable String metadata,
            @Nullable Long newOffset) {
        static Was of(TopicPartition partition, @Nullable OffsetAndMetadata committed, @Nullable Long newOffset) {
            return committed == null
                    ? new Was(partition.topic(), partition.partition(), null, null, null, newOffset)
                    : new Was(
                            partition.topic(),
                            partition.partition(),
                            committed.offset(),
                            committed.leaderEpoch().orElse(null),
                            committed.metadata(),
                            newOffset);
        }

        TopicPartition topicPartition() {
            return new TopicPartition(topic, partition);
        }

        /** What to commit so that it is as it was; empty if nothing was. */
        Optional<OffsetAndMetadata> committed() {
            return Optional.ofNullable(committedOffset)
                    .map(offset -> new OffsetAndMetadata(
                            offset, Optional.ofNullable(leaderEpoch), metadata == null ? "" : metadata));
        }
    }

    /** The offsets of a group that is about to get the {@code next} ones. */
    static UndoFile before(Admin admin, GroupPositions positions, Map<TopicPartition, @Nullable Long> next) {
        List<Was> offsets = new ArrayList<>();
        next.forEach((partition, offset) ->
                offsets.add(Was.of(partition, positions.offsets().get(partition), offset)));
        return new UndoFile(
                positions.group(),
                offsets,
                positions.shared() ? true : null,
                Await.result(admin.describeCluster().clusterId()),
                idsOf(Await.result(admin.describeTopics(topics(next.keySet())).allTopicNames())));
    }

    static List<String> topics(Collection<TopicPartition> partitions) {
        return partitions.stream().map(TopicPartition::topic).distinct().toList();
    }

    private static Map<String, String> idsOf(Map<String, TopicDescription> topics) {
        Map<String, String> ids = new TreeMap<>();
        topics.forEach((name, topic) -> ids.put(name, String.valueOf(topic.topicId())));
        return ids;
    }

    /** Those of these topics that were deleted and created again since the file was saved. */
    List<String> recreated(Map<String, TopicDescription> topics) {
        return idsOf(topics).entrySet().stream()
                .filter(now -> topicIds != null
                        && !topicIds.getOrDefault(now.getKey(), now.getValue()).equals(now.getValue()))
                .map(Map.Entry::getKey)
                .toList();
    }

    /** A file in the working folder, named after the group as far as names of files go. */
    static Path named(String group) {
        LocalDateTime now = LocalDateTime.now(Clock.systemUTC());
        return Path.of("undo-" + group.replaceAll("[^A-Za-z0-9._-]", "_") + "-" + TIME.format(now) + ".json");
    }

    /** Writes it to a file that is not there yet, and says how to use it. */
    void save(Path file, ClusterOptions cluster, Console console) {
        try {
            Files.writeString(file, JsonOutput.text(this), StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE);
        } catch (IOException e) {
            throw new CommandFailure(
                    "no offset was changed, because the undo file cannot be written (" + FailureMessages.of(e)
                            + "): choose another with --undo-file",
                    e);
        }
        console.err()
                .println("Saved the previous offsets. Restore them with: "
                        + cluster.command("group", "undo", file.toAbsolutePath().toString(), "--execute"));
    }

    /** Reads one. */
    static UndoFile read(Path file) {
        try {
            UndoFile read = JsonOutput.read(TextFiles.read(file), UndoFile.class);
            if (read == null
                    || read.group == null
                    || read.offsets == null
                    || read.offsets.stream().anyMatch(was -> was == null || was.topic() == null)) {
                throw new CommandFailure(
                        file + " is not an undo file of 'group reset': the group or a topic is missing");
            }
            return read;
        } catch (JsonProcessingException e) {
            String cause = String.valueOf(e.getOriginalMessage()).replaceAll("\\s+", " ");
            throw new CommandFailure(file + " is not an undo file of 'group reset': " + cause, e);
        } catch (IOException e) {
            throw new CommandFailure("cannot read the undo file: " + FailureMessages.of(e), e);
        }
    }
}
