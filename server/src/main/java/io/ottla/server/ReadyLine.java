package io.ottla.server;

import io.ottla.server.address.HostAndPort;
import java.util.Locale;

/** The one line on standard output that says the node is up. Scripts wait for {@code Ottla is ready}. */
public final class ReadyLine {
    /** Follows the sentence that ends with the HTTP address. */
    public static final String CONSOLE = " Open it in a browser for the console.";

    private static final int USUAL_KAFKA_PORT = 9092;

    private ReadyLine() {}

    /**
     * What the proposed commands depend on.
     *
     * @param launcher the command the user typed
     * @param hasDefaultProfile whether a command without an address would go to a profile's cluster
     */
    public record Hint(String launcher, boolean hasDefaultProfile) {}

    /**
     * The line.
     *
     * @param kafka where the Kafka port listens
     * @param http where the HTTP port listens
     * @param scheme how URLs of it begin
     * @param console whether it serves the console
     * @param seconds from the start of the process
     * @param hint how to write what to paste next
     */
    public static String of(
            HostAndPort kafka, HostAndPort http, String scheme, boolean console, double seconds, Hint hint) {
        String launcher = hint.launcher();
        HostAndPort bootstrap = kafka.asLocalClientSeesIt();
        boolean usual = bootstrap.equals(new HostAndPort("127.0.0.1", USUAL_KAFKA_PORT));
        String option = usual && !hint.hasDefaultProfile() ? "" : " --bootstrap " + bootstrap;
        return String.format(
                Locale.ROOT,
                "Ottla is ready in %.1f s: Kafka at %s, HTTP at %s%s.%s Try: echo foo | %s produce t%s; %s tail t%s",
                seconds,
                kafka,
                scheme,
                http,
                console ? CONSOLE : "",
                launcher,
                option,
                launcher,
                option);
    }
}
