package io.ottla.actors.earlier;

import akka.actor.typed.ActorSystem;
import io.ottla.actors.journal.DurableFile;
import io.ottla.actors.journal.StoppedJournal;
import io.ottla.actors.journal.state.KnownVoters;
import io.ottla.actors.metadata.Feature;
import io.ottla.actors.metadata.MetadataEvent;
import io.ottla.actors.metadata.MetadataImage;
import io.ottla.limits.level.Capability;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tells from a node's quorum folder whether its cluster has a level at which this version runs. An empty file marks the folder of a node
 * that has served at such a level. The mark only saves time: without it the node reads its journal, and then asks the other nodes.
 */
public final class FolderLevel {
    private static final Logger LOG = LoggerFactory.getLogger(FolderLevel.class);
    private static final String MARK = "reached-level-" + Capability.OLDEST_LEVEL;

    private FolderLevel() {}

    /** Whether the folder has the mark. */
    public static boolean isMarked(Path folder) {
        return Files.exists(folder.resolve(MARK));
    }

    /** Marks the folder of a node that serves. */
    public static void mark(Path folder) {
        try {
            if (!isMarked(folder)) {
                DurableFile.replace(folder.resolve(MARK), ByteBuffer.allocate(0));
            }
        } catch (IOException failure) {
            LOG.info("cannot create {} ({}); the next start tries again", folder.resolve(MARK), failure.toString());
        }
    }

    /** The voters that the folder knows of, unless its journal shows a supported level. Changes nothing. */
    public static Optional<KnownVoters> unmigrated(Path folder, ActorSystem<?> system) {
        StoppedJournal journal = StoppedJournal.read(folder, MetadataImage.PERSISTENCE_ID, system.classicSystem());
        return journal.stored().stream().anyMatch(stored -> levelOf(stored) >= Capability.OLDEST_LEVEL)
                ? Optional.empty()
                : Optional.of(journal.voters());
    }

    private static int levelOf(Object stored) {
        return switch (stored) {
            case MetadataImage image -> Feature.storedLevel(image);
            case MetadataEvent.ClusterLevelRaised raised -> raised.level();
            default -> 0;
        };
    }
}
