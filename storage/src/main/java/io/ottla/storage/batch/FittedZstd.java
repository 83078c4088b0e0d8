package io.ottla.storage.batch;

import com.github.luben.zstd.ZstdOutputStreamNoFinalizer;
import java.io.IOException;
import java.io.OutputStream;

/**
 * Zstandard at a high level, with tables sized for the input (safety rule X1). By default a stream of unknown length gets the largest tables.
 * At level 22 they take 700 MB and much of a second to clear, however small the batch is.
 */
final class FittedZstd {
    /** The tables of lower levels take less than 10 MB. */
    static final int FROM_LEVEL = 9;

    private static final int LEAST_LOG = 10;
    private static final int MOST_LOG = 22;

    private FittedZstd() {}

    static OutputStream wrap(OutputStream out, int level, long inputBytes) throws IOException {
        int log = Math.max(LEAST_LOG, Math.min(MOST_LOG, Long.SIZE - Long.numberOfLeadingZeros(inputBytes)));
        return new ZstdOutputStreamNoFinalizer(out, level)
                .setWindowLog(log)
                .setHashLog(log)
                .setChainLog(log);
    }
}
