package io.ottla.clients;

import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.net.http.HttpTimeoutException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.net.ssl.SSLException;
import org.apache.kafka.common.errors.RetriableException;

/** Tells a converter's failure to use its schema registry from a bad record, which {@code errors.tolerance} may skip. */
public final class Outages {
    private static final int MAX_CAUSES = 16;

    /**
     * The error codes that blame a record's schema: it is unknown, incompatible, too large or invalid. A plain 404 comes from a server that
     * is no registry, and 42205 from a registry that is read-only.
     */
    private static final Pattern ABOUT_A_SCHEMA = Pattern.compile("404\\d\\d|(409|413|422)(\\d\\d)?(?<!42205)");

    /** Confluent's client is loaded by the plugin, so its exception is known only by its name and its message. */
    private static final Pattern CONFLUENTS_CODE = Pattern.compile("; error code: (\\d+)$");

    private Outages() {}

    /** Whether a registry's error code blames the record. */
    public static boolean isAboutASchema(String errorCode) {
        return ABOUT_A_SCHEMA.matcher(errorCode).matches();
    }

    /** Whether this failure of any converter, or one of its causes, shows that a service is down or is not the one that was meant. */
    public static boolean isOutage(Throwable failure) {
        Throwable cause = failure;
        for (int depth = 0; cause != null && depth < MAX_CAUSES; depth++, cause = cause.getCause()) {
            if (cause instanceof RetriableException
                    || cause instanceof SocketException
                    || cause instanceof SocketTimeoutException
                    || cause instanceof HttpTimeoutException
                    || cause instanceof UnknownHostException
                    || cause instanceof SSLException) {
                return true;
            }
            if (cause.getClass().getSimpleName().equals("RestClientException")) {
                Matcher code = CONFLUENTS_CODE.matcher(String.valueOf(cause.getMessage()));
                return code.find() && !isAboutASchema(code.group(1));
            }
        }
        return false;
    }
}
