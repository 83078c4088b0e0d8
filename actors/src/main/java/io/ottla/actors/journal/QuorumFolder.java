package io.ottla.actors.journal;

import io.ottla.actors.journal.state.KnownVoters;
import io.ottla.actors.journal.state.StoredJournal;
import io.ottla.actors.remote.NodeAddress;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.DirectoryStream;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;
import org.slf4j.LoggerFactory;

/**
 * A node's folder of the quorum journal, as far as it matters before the node runs.
 *
 * @param directoryId the id it was formatted with
 * @param voters the newest voters it knows of; an empty set if it was formatted for a node that joins
 */
public record QuorumFolder(UUID directoryId, KnownVoters voters) {
    /** What to do about a damaged file in it. */
    public static final String REMEDY =
            "If the other voters run, move the folder with that file aside, and the node copies"
                    + " the journal from them. Restore the only voter's data folder from a backup.";

    static final String OUTDATED = "outdated-";
    static final String PROMISE = "promise";
    static final String LOG = "journal.log";
    static final String VOTERS = "voters";
    static final String KNOWN_VOTERS = "known-voters";

    /**
     * Formats a folder; on disk when this returns.
     *
     * @param first the first voters of the cluster, of {@code epoch} and {@code index} 0; an empty list on a node that joins
     * @param directoryId the folder's id, drawn by the caller
     * @throws IllegalStateException if the folder is formatted already
     */
    public static void format(Path folder, KnownVoters first, UUID directoryId) {
        if (Files.exists(folder.resolve(PROMISE))) {
            throw new IllegalStateException("the folder " + folder + " holds a journal already");
        }
        try {
            PrivateFiles.createFolder(folder);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot make the folder " + folder, e);
        }
        // The promise comes last: a folder that has one is formatted.
        VotersFile.save(folder.resolve(VOTERS), first);
        try {
            DurableFile.replace(folder.resolve(LOG), new Frame.Base(0, 0, 0).encode());
        } catch (IOException e) {
            throw new UncheckedIOException("cannot write the journal in " + folder, e);
        }
        new Promise(0, new UUID(0, 0), directoryId).save(folder.resolve(PROMISE));
    }

    /**
     * What a folder holds; empty if it was never formatted.
     *
     * @throws JournalDamagedException if it cannot be read
     */
    public static Optional<QuorumFolder> read(Path folder) {
        return Promise.load(folder.resolve(PROMISE))
                .map(promise -> new QuorumFolder(promise.directoryId(), newestVoters(folder)));
    }

    /**
     * Makes a formatted folder fit for use, before its node says by which id it is known: one of an earlier version is
     * completed, and one that cannot be trusted is set aside for one with a new id, if others have what it held (safety rule
     * Q5).
     *
     * @param nodeId the folder's node
     * @param address where that node is reached
     * @throws JournalDamagedException if it cannot be trusted, and is the only one
     */
    public static QuorumFolder prepare(Path folder, int nodeId, NodeAddress address) {
        try (VoterStore store = new VoterFolder(folder, nodeId, address, false).open()) {
            PrivateFiles.restrictFiles(folder);
            return new QuorumFolder(store.stored().directoryId(), newestVoters(folder, store.stored()));
        } catch (IOException e) {
            throw new UncheckedIOException("cannot list the files of the journal in " + folder, e);
        }
    }

    /**
     * Checks that this version can read the folder. Changes nothing.
     *
     * @throws NewerJournalException if a newer version wrote it
     */
    public static void requireKnownVersion(Path folder) {
        try (DirectoryStream<Path> files =
                Files.newDirectoryStream(folder, "{" + LOG + "," + VoterStore.SNAPSHOT + "*}")) {
            for (Path file : files) {
                Frame.requireKnownVersions(contentOf(file));
            }
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read the metadata journal in " + folder + ": " + e.getMessage(), e);
        }
    }

    /** A disk may fail for a moment, so the journal is not set aside for that. */
    private static ByteBuffer contentOf(Path file) throws IOException {
        try {
            return ByteBuffer.wrap(Files.readAllBytes(file));
        } catch (FileSystemException notOpened) {
            throw notOpened;
        } catch (IOException failure) {
            throw new IOException(
                    file.getFileName() + " is unreadable (" + failure.getMessage() + "). " + REMEDY, failure);
        }
    }

    /** Whether the folder has set a journal aside since this time, because the cluster went back without it. */
    public static boolean wasOutdatedSince(Path folder, Instant time) {
        File[] aside = folder.toFile().listFiles((_, name) -> name.startsWith(OUTDATED));
        return aside != null && Stream.of(aside).anyMatch(one -> one.lastModified() > time.toEpochMilli());
    }

    /** The newest voters that the folder was formatted with or heard of. */
    static KnownVoters newestVoters(Path folder) {
        return voters(folder.resolve(VOTERS)).orNewer(heardOf(folder.resolve(KNOWN_VOTERS)));
    }

    /** The newest voters that the folder was formatted with, has heard of, or has in its journal. */
    static KnownVoters newestVoters(Path folder, StoredJournal stored) {
        return newestVoters(folder).orNewer(stored.voters());
    }

    /** The list only says whom to ask. The journal and the other nodes name the voters too. */
    private static KnownVoters heardOf(Path file) {
        try {
            return voters(file);
        } catch (JournalDamagedException damaged) {
            LoggerFactory.getLogger(QuorumFolder.class).warn("ignoring the damaged file {}", file);
            return new KnownVoters(0, 0, List.of());
        }
    }

    private static KnownVoters voters(Path file) {
        return VotersFile.load(file).orElse(new KnownVoters(0, 0, List.of()));
    }
}
