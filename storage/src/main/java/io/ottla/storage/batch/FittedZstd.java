package io.ottla.storage.batch;

import com.github.luben.zstd.ZstdOutputStreamNoFinalizer;
import java.io.IOException;
import java.io.OutputStream;

/**
 * Zstandard at a high level, with tables that fit the input (safety rule X1). A stream of unknown length gets those for the largest input.
 * At level 22 that is 700 MB, which take a large part of a second to clear, for a batch of any size.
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
