package io.ottla.tier.state;

import io.ottla.storage.LocalSegment;
import io.ottla.storage.config.TierConfig;
import java.util.List;
import java.util.stream.IntStream;

/** Local logs for tests. Segment n has the offsets from 10 n on and 100 bytes, and was written at second n. */
final class Replicas {
    static final long HOUR_MS = 3_600_000;

    private Replicas() {}

    static List<LocalSegment> segments(int count) {
        return IntStream.range(0, count)
                .mapToObj(n -> new LocalSegment(10L * n, 10L * n + 10, 100, 1_000L * n, 1_000L * n, 1_000L * n))
                .toList();
    }

    static TierConfig keeping(long ms, long bytes) {
        return new TierConfig(true, true, ms, bytes, 0, -1, HOUR_MS);
    }

    /** Five segments without open transactions. The store ends at this offset. */
    static LocalLog log(TierConfig config, long storeEnd) {
        return new LocalLog(segments(5), config, storeEnd, 50);
    }
}
