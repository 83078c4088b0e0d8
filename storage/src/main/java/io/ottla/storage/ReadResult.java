package io.ottla.storage;

import io.ottla.storage.disk.StorageException;
import java.util.concurrent.CompletionStage;

/** The result of a read. */
public sealed interface ReadResult {
    /** This result, for a reader that treats {@link Unavailable} like a failing disk: as a {@link StorageException}. */
    default ReadResult orThrow() {
        if (this instanceof Unavailable unavailable) {
            throw new StorageException("tiered storage: " + unavailable.reason());
        }
        return this;
    }

    /** A range of the log, possibly empty; the caller must release the slice exactly once. */
    record Read(LogSlice slice) implements ReadResult {}

    /** The offset lies outside {@code [logStartOffset, logEndOffset]}. */
    record OutOfRange(long logStartOffset, long logEndOffset) implements ReadResult {}

    /** The view is older than the deletion of a segment it needs: read again with the log's newest view. */
    record SegmentGone() implements ReadResult {}

    /** The records are being loaded from tiered storage: read again when the attempt has ended. The stage never completes exceptionally. */
    record Loading(CompletionStage<?> ended) implements ReadResult {}

    /** The records are in tiered storage, which has not delivered them for a while. A later read may succeed. */
    record Unavailable(String reason) implements ReadResult {}
}
