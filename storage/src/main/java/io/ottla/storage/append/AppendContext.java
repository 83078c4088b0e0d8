package io.ottla.storage.append;

/**
 * The inputs of a leader append other than the records.
 *
 * @param leaderEpoch written into every batch
 * @param origin the source of the append
 * @param nowMs the clock, for LogAppendTime and timestamp bounds
 * @param zstdAllowed whether the request's version knows zstd (Produce v7)
 */
public record AppendContext(int leaderEpoch, AppendOrigin origin, long nowMs, boolean zstdAllowed) {
    /** A produce request of a current version. */
    public static AppendContext client(int leaderEpoch, long nowMs) {
        return new AppendContext(leaderEpoch, AppendOrigin.CLIENT, nowMs, true);
    }

    /** An append from this origin, with all compression codecs allowed. */
    public static AppendContext of(AppendOrigin origin, int leaderEpoch, long nowMs) {
        return new AppendContext(leaderEpoch, origin, nowMs, true);
    }

    /** A coordinator's own records or transaction markers. */
    public static AppendContext coordinator(int leaderEpoch, long nowMs) {
        return new AppendContext(leaderEpoch, AppendOrigin.COORDINATOR, nowMs, true);
    }
}
