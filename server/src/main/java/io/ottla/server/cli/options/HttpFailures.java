package io.ottla.server.cli.options;

import io.ottla.server.cli.command.FailureMessages;
import java.net.http.HttpTimeoutException;
import javax.net.ssl.SSLException;

/** Suggests the remedy when an HTTP call fails because of TLS or credentials. */
final class HttpFailures {
    private static final int UNAUTHORIZED = 401;

    private HttpFailures() {}

    /** The line for a call without a response. */
    static String unanswered(String service, String url, Throwable cause) {
        String advice = "";
        if (cause instanceof SSLException) {
            advice = "; " + FailureMessages.adviceOnTls(String.valueOf(cause.getMessage()));
        } else if (url.startsWith("http:") && !(cause instanceof HttpTimeoutException)) {
            advice = "; if the port uses TLS, use https:// and " + FailureMessages.TRUST_ADVICE;
        }
        return "the " + service + " at " + url + " did not answer: " + cause.getMessage() + advice;
    }

    /** The text to append for an HTTP status, or for an error code that starts with one, such as 40101. */
    static String advice(int code) {
        return code == UNAUTHORIZED || code / 100 == UNAUTHORIZED ? "; " + FailureMessages.LOGIN_ADVICE : "";
    }
}
