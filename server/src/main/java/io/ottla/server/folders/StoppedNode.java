package io.ottla.server.folders;

import io.ottla.actors.journal.JournalDamagedException;
import io.ottla.actors.journal.NewerJournalException;
import io.ottla.actors.journal.QuorumRecovery;
import io.ottla.server.lifecycle.StartFailure;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.AccessMode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;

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
                QuorumRecovery.Found found = QuorumRecovery.run(journal, execute);
                return "voters " + found.voters() + ", last entry " + found.lastIndex() + " of epoch "
                        + found.lastEpoch();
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
