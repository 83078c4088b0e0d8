package io.ottla.protocol.mirror;

/**
 * Decides how many bytes a lane asks for. A response takes memory only once it begins to arrive, so the lanes together
 * ask for more than the link has. A response that finds no room waits in its socket.
 */
final class FetchSize {
    private static final long MIB = 1024 * 1024;
    private static final long MAX_BYTES = 16 * MIB;

    /** Room for the fields around the records. */
    private static final long OVERHEAD_BYTES = 128 * 1024;

    private static final int HELD_OF_ONE_BROKER = 4;

    /** Exceeds the lanes of one broker, so a broker that stalls within its responses leaves room for the others. */
    private static final int HELD_OF_SEVERAL_BROKERS = SourceFetcher.LANES_PER_BROKER + HELD_OF_ONE_BROKER;

    private FetchSize() {}

    /** With a throttle, one round of fetches brings half a second's worth of bytes. There must be a lane. */
    static int bytes(long memoryBytes, long bytesPerSecond, int lanes, boolean oneBroker) {
        int heldResponses = Math.min(lanes, oneBroker ? HELD_OF_ONE_BROKER : HELD_OF_SEVERAL_BROKERS);
        long bufferBytes = Math.max(1, memoryBytes / heldResponses / MIB) * MIB; // Buffers come in whole MiB.
        long throttled = Math.max(1, bytesPerSecond / 2 / lanes);
        return (int) Math.min(MAX_BYTES, Math.min(bufferBytes - OVERHEAD_BYTES, throttled));
    }
}
