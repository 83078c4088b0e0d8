package io.ottla.server.folders;

import io.ottla.actors.config.PropertiesSettings;
import io.ottla.actors.config.SettingsException;
import io.ottla.server.lifecycle.StartFailure;
import io.ottla.server.options.LogDirNames;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Recognises the data folders of Apache Kafka without writing to them. One added subfolder stops Kafka from starting. */
final class KafkaFolders {
    /** How to move from Apache Kafka, for messages. */
    static final String MIGRATION =
            "choose an empty folder with --data or log.dirs, then copy the topics from the running"
                    + " Kafka cluster, for example with MirrorMaker 2";

    private static final List<String> KRAFT_FILES = List.of("__cluster_metadata-0", "bootstrap.checkpoint");

    private KafkaFolders() {}

    /** Throws a {@link StartFailure} if the folder belongs to Apache Kafka or would be created inside one that does. */
    static void refuse(Path folder) {
        Path existing = LogDirNames.nearestExisting(folder);
        if (KRAFT_FILES.stream().anyMatch(name -> Files.exists(existing.resolve(name))) || hasOldFormat(existing)) {
            throw StartFailure.failed(
                    existing.normalize() + " belongs to Apache Kafka and was left unchanged: " + MIGRATION);
        }
    }

    /** With ZooKeeper, Kafka writes broker.id. Early KRaft versions write no directory.id, which Ottla always does. */
    private static boolean hasOldFormat(Path folder) {
        try {
            Map<String, String> meta = PropertiesSettings.read(folder.resolve(MetaProperties.FILE));
            return meta.containsKey("broker.id") || meta.keySet().equals(Set.of("version", "cluster.id", "node.id"));
        } catch (UncheckedIOException | SettingsException missingOrDamaged) {
            return false; // MetaProperties reports a damaged file.
        }
    }
}
