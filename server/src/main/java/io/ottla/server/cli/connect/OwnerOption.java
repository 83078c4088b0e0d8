package io.ottla.server.cli.connect;

import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The option by which an administrator submits a connector for another user. */
final class OwnerOption {
    @Option(
            names = "--owner",
            paramLabel = "USER",
            description = "Run the connector with this user's rights, instead of yours.")
    private @Nullable String owner;

    boolean isGiven() {
        return owner != null;
    }

    /** What to append to the call's path. */
    String query() {
        return owner == null ? "" : "?owner=" + URLEncoder.encode(owner, StandardCharsets.UTF_8);
    }
}
