package io.ottla.protocol.api.transaction;

import io.ottla.actors.reply.Reply;
import io.ottla.protocol.api.ClientConnection;
import java.util.function.BiFunction;
import org.apache.kafka.common.message.WriteTxnMarkersResponseData.WritableTxnMarkerPartitionResult;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/**
 * The partitions of one WriteTxnMarkers request. Responses leave a connection in order, so a marker that cannot be committed would block
 * all later ones: it times out instead, and its coordinator retries it. Thread-safe.
 */
final class PendingMarkers {
    private static final long TIMEOUT_MS = 5_000;

    private final Runnable respond;
    private int missing;
    private boolean responded;
    private ClientConnection.@Nullable Cancellable timeout;

    PendingMarkers(Runnable respond) {
        this.respond = respond;
    }

    /** Adds a partition, and returns where to report its outcome. */
    synchronized Reply<Errors> add(WritableTxnMarkerPartitionResult result) {
        missing++;
        result.setErrorCode(Errors.REQUEST_TIMED_OUT.code());
        return error -> written(result, error);
    }

    /** Responds once all partitions that were added have reported, or at the timeout. */
    synchronized void allAdded(BiFunction<Runnable, Long, ClientConnection.Cancellable> schedule) {
        if (missing == 0) {
            finish();
        } else {
            timeout = schedule.apply(this::finish, TIMEOUT_MS);
        }
    }

    private synchronized void written(WritableTxnMarkerPartitionResult result, Errors error) {
        if (responded) {
            return;
        }
        result.setErrorCode(error.code());
        missing--;
        if (missing == 0 && timeout != null) {
            timeout.cancel();
            finish();
        }
    }

    private synchronized void finish() {
        if (!responded) {
            responded = true;
            respond.run();
        }
    }
}
