package io.ottla.server.cli.streams;

import io.ottla.server.cli.command.CommandFailure;
import io.ottla.server.cli.command.OttlaCommand;
import io.ottla.server.cli.options.KeyValues;
import io.ottla.server.logging.Logging;
import io.ottla.streamsnode.launch.ApplicationRun;
import io.ottla.streamsnode.launch.LaunchException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code ottla streams run JAR}. */
@Command(name = "run", description = "Run a Kafka Streams application on Ottla's engine until it ends or is stopped.")
public final class StreamsRunCommand implements Runnable {
    private final OttlaCommand ottla;

    @Parameters(index = "0", paramLabel = "JAR", description = "A plain, shaded or Spring Boot jar.")
    private Path jar;

    @Parameters(index = "1..*", paramLabel = "ARGUMENT", description = "For the application; put -- before them.")
    private List<String> arguments = new ArrayList<>();

    @Option(names = "--class", paramLabel = "NAME", description = "The main class (default: from the manifest).")
    private @Nullable String mainClass;

    @Option(names = "--set", paramLabel = "key=value", description = "Override a Streams setting. May be repeated.")
    private List<String> set = List.of();

    @Option(
            names = "--data",
            paramLabel = "DIR",
            defaultValue = "./ottla-data",
            description = "The data folder of a node on this machine (default: ${DEFAULT-VALUE}).")
    private Path data;

    public StreamsRunCommand(OttlaCommand ottla) {
        this.ottla = ottla;
    }

    @Override
    public void run() {
        Map<String, String> overrides = KeyValues.parseAll("--set", set);
        Logging logging = Logging.ofApplication(ottla.verbose());
        try {
            new ApplicationRun(jar, Optional.ofNullable(mainClass), arguments, overrides, data).run();
        } catch (LaunchException e) {
            throw new CommandFailure(jar + ": " + e.getMessage(), e);
        } finally {
            logging.stop();
        }
    }
}
