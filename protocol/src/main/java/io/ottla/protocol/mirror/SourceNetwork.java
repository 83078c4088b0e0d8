package io.ottla.protocol.mirror;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.concurrent.CompletionStage;
import org.apache.kafka.common.protocol.ApiMessage;

/** Opens connections to the brokers of one link's source. */
public interface SourceNetwork extends AutoCloseable {
    /** Starts to connect. It may block on files, and throws if the link's security settings are unusable. */
    Connection connect(InetSocketAddress address, int timeoutMs);

    /** How many bytes of responses may be held at once. */
    long memoryBytes();

    @Override
    void close();

    /** A connection that carries one request at a time. */
    interface Connection {
        /** Sends a request. The stage fails if the connection breaks or stays silent for its time-out. */
        CompletionStage<Response> call(ApiMessage request, short version);

        void close();
    }

    /**
     * A response with one user. Its records are valid until every user has released it.
     *
     * @param retain adds a user
     */
    record Response(ApiMessage body, Runnable retain, Runnable release) {}

    /** A response was too large or could not be parsed. */
    final class UnusableResponseException extends IOException {
        private static final long serialVersionUID = 1L;

        /** Quotes the cause in its message. */
        public UnusableResponseException(Throwable cause) {
            super("unusable response (" + cause.getMessage() + ")", cause);
        }
    }
}
