package io.ottla.streams.runtime.restore;

import java.util.function.Consumer;
import org.apache.kafka.streams.errors.StreamsException;
import org.apache.kafka.streams.processor.StandbyUpdateListener;
import org.apache.kafka.streams.processor.StateRestoreListener;
import org.jspecify.annotations.Nullable;

/** The listeners that an application has set. A failure of one fails the thread. */
public final class RestoreListeners {
    private volatile @Nullable StateRestoreListener restores;
    private volatile @Nullable StandbyUpdateListener standbys;

    /** Null removes the listener. */
    public void setRestoreListener(@Nullable StateRestoreListener listener) {
        restores = listener;
    }

    /** Null removes the listener. */
    public void setStandbyListener(@Nullable StandbyUpdateListener listener) {
        standbys = listener;
    }

    /** Calls the restore listener, if there is one. */
    public void tellRestore(String store, Consumer<StateRestoreListener> event) {
        tell(restores, "restore", store, event);
    }

    void tellStandby(String store, Consumer<StandbyUpdateListener> event) {
        tell(standbys, "standby", store, event);
    }

    private static <L> void tell(@Nullable L listener, String kind, String store, Consumer<L> event) {
        try {
            if (listener != null) {
                event.accept(listener);
            }
        } catch (Exception e) {
            throw new StreamsException("The " + kind + " listener failed at store " + store + ": " + e, e);
        }
    }
}
