package io.ottla.connect.task;

import java.io.EOFException;
import java.io.InterruptedIOException;
import java.net.SocketException;
import java.net.UnknownHostException;
import java.nio.channels.ClosedChannelException;
import java.sql.SQLException;
import java.sql.SQLRecoverableException;
import java.sql.SQLTransientException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;
import javax.net.ssl.SSLException;
import org.apache.kafka.common.errors.ApplicationRecoverableException;
import org.apache.kafka.connect.errors.RetriableException;

/** Tells whether two runs have failed for one reason. It calls an exception's methods, which are plugin code. */
public final class FailureCause {
    private static final int MAX_CAUSES = 20;

    private static final List<Class<?>> PASSING = List.of(
            SocketException.class,
            UnknownHostException.class,
            ClosedChannelException.class,
            EOFException.class,
            SSLException.class,
            InterruptedIOException.class,
            TimeoutException.class,
            SQLTransientException.class,
            SQLRecoverableException.class,
            RetriableException.class,
            org.apache.kafka.common.errors.RetriableException.class,
            ApplicationRecoverableException.class);

    /** The SQL states of a lost connection, of a transaction that was rolled back, and of PostgreSQL's timeouts and shutdown. */
    private static final List<String> PASSING_STATES = List.of("08", "40", "55P03", "57014", "57P");

    private FailureCause() {}

    /**
     * The class of the root cause, and the place that threw it. Messages are left out, because they name changing offsets and times.
     * Empty for a lost connection, a timeout or a fenced producer.
     */
    public static Optional<String> of(Throwable failure) {
        List<Throwable> chain = Stream.iterate(failure, cause -> cause != null, Throwable::getCause)
                .limit(MAX_CAUSES)
                .toList();
        Throwable root = chain.get(chain.size() - 1);
        return chain.stream().anyMatch(FailureCause::passes)
                ? Optional.empty()
                : Optional.of(root.getClass().getName()
                        + Stream.of(root.getStackTrace())
                                .findFirst()
                                .map(place -> " at " + place)
                                .orElse(""));
    }

    private static boolean passes(Throwable cause) {
        String state = cause instanceof SQLException sql ? String.valueOf(sql.getSQLState()) : "";
        return PASSING.stream().anyMatch(kind -> kind.isInstance(cause))
                || PASSING_STATES.stream().anyMatch(state::startsWith);
    }
}
