package io.ottla.actors.journal;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.UUID;
import java.util.zip.CRC32C;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The file {@code journal-end}: how many bytes of the journal were on disk. It tells a shortened journal from an unfinished write
 * (safety rule Q5). It is written after the journal is forced, and is not forced itself, so it may name too few but never too many.
 *
 * @param directoryId the voter's; with the journal's base it shows whether the file speaks of this journal
 */
record JournalEnd(Path folder, UUID directoryId) {
    static final String NAME = "journal-end";

    private static final Logger log = LoggerFactory.getLogger(JournalEnd.class);
    private static final int BYTES = Long.BYTES + Integer.BYTES;

    /** The length that the journal with this base has had; 0 if that is not known. */
    long read(Frame.Base base) {
        try {
            ByteBuffer noted = ByteBuffer.wrap(Files.readAllBytes(folder.resolve(NAME)));
            return noted.limit() == BYTES && noted.equals(encode(base, noted.getLong(0))) ? noted.getLong(0) : 0;
        } catch (IOException missingOrUnreadable) {
            return 0;
        }
    }

    /** The journal is on disk up to here. A failure leaves the earlier length, which is safe. */
    void note(Frame.Base base, long bytes) {
        try (FileChannel file = open()) {
            file.write(encode(base, bytes), 0);
        } catch (IOException failure) {
            log.debug("cannot note the journal's length in {}", folder, failure);
        }
    }

    /** Comes before a journal with the same base takes the place of this one. It may be shorter. */
    void forget() throws IOException {
        if (Files.deleteIfExists(folder.resolve(NAME))) {
            DurableFile.forceFolderOf(folder.resolve(NAME));
        }
    }

    private FileChannel open() throws IOException {
        return PrivateFiles.open(folder.resolve(NAME), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
    }

    private ByteBuffer encode(Frame.Base base, long bytes) {
        CRC32C checksum = new CRC32C();
        checksum.update(base.encode());
        checksum.update(ByteBuffer.allocate(3 * Long.BYTES)
                .putLong(directoryId.getMostSignificantBits())
                .putLong(directoryId.getLeastSignificantBits())
                .putLong(bytes)
                .flip());
        return ByteBuffer.allocate(BYTES)
                .putLong(bytes)
                .putInt((int) checksum.getValue())
                .flip();
    }
}
