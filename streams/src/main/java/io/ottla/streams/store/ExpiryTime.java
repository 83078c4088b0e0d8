package io.ottla.streams.store;

/**
 * The time by which a store expires its windows. It trails stream time by a number of written bytes.
 *
 * <p>Kafka's cache keeps recent writes readable after their retention. Late records and queries find
 * them, so a cached store delays expiry instead.
 */
final class ExpiryTime {
    private volatile long time = -1;
    private long pending = -1;
    private long writtenBytes;

    long get() {
        return time;
    }

    void reset(long streamTime) {
        time = streamTime;
        pending = streamTime;
        writtenBytes = 0;
    }

    void written(long streamTime, long bytes, long delayBytes) {
        writtenBytes += bytes;
        if (bytes >= delayBytes) {
            reset(streamTime);
        } else if (writtenBytes >= delayBytes / 2) {
            time = pending;
            pending = streamTime;
            writtenBytes = 0;
        }
    }
}
