package io.ottla.limits.clients;

import io.ottla.limits.logging.AuditLog;
import java.util.regex.Pattern;

/**
 * Who makes requests.
 *
 * @param port {@link #KAFKA} or {@link #HTTP}
 * @param user a principal, without the type {@code User:}
 * @param clientId over HTTP, the first product in {@code User-Agent}
 */
public record ClientKey(String port, String user, String clientId) {
    public static final String KAFKA = "kafka";
    public static final String HTTP = "http";
    /** Stands for the user and the client id of all clients that have no row of their own. */
    public static final String OTHERS = "(others)";

    private static final int MAX_CHARS = 200;
    private static final Pattern SERIAL = Pattern.compile("(-\\d{1,10})+$");

    /** The key of a client as it names itself. The nodes number their own clients, and those of one kind share a key. */
    public static ClientKey of(String port, String principal, String clientId) {
        String id = shown(clientId);
        return new ClientKey(
                port,
                shown(principal.startsWith("User:") ? principal.substring("User:".length()) : principal),
                id.startsWith("ottla-") ? SERIAL.matcher(id).replaceFirst("") : id);
    }

    /** The beginning of a text that a client has chosen, without characters that could steer a terminal. */
    public static String shown(String text) {
        int end = text.length() <= MAX_CHARS ? text.length() : text.offsetByCodePoints(MAX_CHARS + 1, -1);
        return AuditLog.printable(text.substring(0, end));
    }
}
