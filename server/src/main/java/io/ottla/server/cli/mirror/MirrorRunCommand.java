package io.ottla.server.cli.mirror;

import io.ottla.mirror.flow.MirrorProcess;
import io.ottla.server.address.HostAndPort;
import io.ottla.server.cli.command.CommandFailure;
import io.ottla.server.cli.command.OttlaCommand;
import io.ottla.server.cli.command.UsageError;
import io.ottla.server.logging.Logging;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.common.KafkaException;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code ottla mirror run FILE}. */
@Command(name = "run", description = "Run the flows of a MirrorMaker 2 file until stopped.")
public final class MirrorRunCommand implements Runnable {
    private final OttlaCommand ottla;

    @Parameters(paramLabel = "FILE", description = "A properties file of connect-mirror-maker.")
    private Path file;

    @Option(
            names = "--clusters",
            arity = "1..*",
            split = ",",
            paramLabel = "ALIAS",
            description = "Serve only these targets. Default: all.")
    private @Nullable List<String> targets;

    @Option(
            names = "--http",
            paramLabel = "HOST:PORT",
            description = "Serve /mirror/status and /mirror/metrics, without authentication.")
    private @Nullable String http;

    public MirrorRunCommand(OttlaCommand ottla) {
        this.ottla = ottla;
    }

    @Override
    public void run() {
        Optional<InetSocketAddress> address = Optional.ofNullable(http).map(MirrorRunCommand::address);
        Logging.ofVerboseCommand();
        if (!ottla.verbose()) {
            MirrorProcess.quietLibraries();
        }
        try {
            new MirrorProcess().run(file, targets == null ? List.of() : targets, address);
        } catch (KafkaException e) {
            throw new CommandFailure(file + ": " + e.getMessage(), e);
        } catch (IOException e) {
            throw new CommandFailure(
                    "cannot listen on " + http + " (" + e.getMessage() + "): choose another --http", e);
        }
    }

    @SuppressWarnings("AddressSelection") // A server binds one address.
    private static InetSocketAddress address(String text) {
        try {
            HostAndPort parsed = HostAndPort.parse(text);
            return new InetSocketAddress(parsed.host(), parsed.port());
        } catch (IllegalArgumentException e) {
            throw new UsageError("--http: " + e.getMessage());
        }
    }
}
