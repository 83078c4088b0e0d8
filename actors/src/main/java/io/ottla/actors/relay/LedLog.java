package io.ottla.actors.relay;

import io.ottla.storage.LogView;
import org.jspecify.annotations.Nullable;

/** A replica whose records may go through the store. Any thread. */
public interface LedLog {
    /** Its log, while it leads in this epoch; else null. */
    @Nullable
    LogView logAsLeaderOf(int leaderEpoch);
}
