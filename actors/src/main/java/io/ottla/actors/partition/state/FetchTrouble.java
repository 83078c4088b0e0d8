package io.ottla.actors.partition.state;

import org.jspecify.annotations.Nullable;

/**
 * Why a follower's fetches do not succeed.
 *
 * @param sinceMs the {@code Uptime} of the first failure in a row
 * @param reason the latest cause, in one line
 */
public record FetchTrouble(long sinceMs, String reason) {
    /** The trouble after one more failure; {@code before} is null after a success. */
    public static FetchTrouble continuing(@Nullable FetchTrouble before, long nowMs, String reason) {
        return new FetchTrouble(before == null ? nowMs : before.sinceMs(), reason);
    }

    /** Returns the trouble that began first, or null if both are null. */
    public static @Nullable FetchTrouble older(@Nullable FetchTrouble one, @Nullable FetchTrouble other) {
        return one == null || (other != null && other.sinceMs() < one.sinceMs()) ? other : one;
    }
}
