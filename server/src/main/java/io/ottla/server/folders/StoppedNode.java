package io.ottla.server.folders;

import io.ottla.actors.journal.JournalDamagedException;
import io.ottla.actors.journal.NewerJournalException;
import io.ottla.actors.journal.QuorumRecovery;
import io.ottla.actors.metadata.security.FirstUser;
import io.ottla.server.lifecycle.StartFailure;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.AccessMode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.function.Supplier;

/** Repairs of a data folder whose node does not run. */
public final class StoppedNode {
    private StoppedNode() {}

    /**
     * Makes the node the only voter of the metadata journal, or only reads the journal.
     *
     * @return a description of the journal as it was found
     * @throws StartFailure if the node runs, or has no intact copy of the journal
     */
    public static String recoverQuorum(Path dataDir, boolean execute) {
        return locked(dataDir, journal -> {
            QuorumRecovery.Found found = QuorumRecovery.run(journal, execute);
            return "voters " + found.voters() + ", last entry " + found.lastIndex() + " of epoch " + found.lastEpoch();
        });
    }

    /**
     * Leaves a user's new credentials for the node's next start. The user is asked for once the folder has been checked.
     *
     * @throws StartFailure if the node runs
     */
    public static void recoverUser(Path dataDir, Supplier<FirstUser> user) {
        var _ = locked(dataDir, journal -> RecoveredUser.write(journal, user.get()));
    }

    private interface Repair<T> {
        T run(Path journal) throws IOException;
    }

    private static <T> T locked(Path dataDir, Repair<T> repair) {
        Instant began = Instant.now();
        Path journal = dataDir.resolve("quorum");
        try {
            if (!Files.notExists(journal) && !Files.isRegularFile(dataDir)) {
                journal.getFileSystem().provider().checkAccess(journal, AccessMode.EXECUTE);
            }
            if (MetaProperties.load(journal).isEmpty()) {
                throw StartFailure.usage(dataDir + " is not the data folder of a node: name one with --data");
            }
            FolderLock lock = FolderLock.take(journal);
            try (lock) {
                return repair.run(journal);
            } finally {
                FolderOwner.restore(journal, 1, began);
            }
        } catch (IOException
                | UncheckedIOException
                | IllegalArgumentException
                | JournalDamagedException
                | NewerJournalException e) {
            throw StartFailure.failed(
                    "cannot recover " + journal + ": " + FolderOwner.denial(e).orElseGet(e::getMessage), e);
        }
    }
}
