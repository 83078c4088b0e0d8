package io.ottla.server.cli.cluster;

import io.ottla.server.certificates.ClusterKey;
import io.ottla.server.cli.command.CommandFailure;
import io.ottla.server.cli.output.Console;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.UUID;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code ottla cluster key}. */
@Command(
        name = "key",
        description = "Create the file that secures a cluster, if needed, and print its CA's certificate.")
final class ClusterKeyCommand implements Callable<Integer> {
    private final Console console;

    @Parameters(paramLabel = "FILE", description = "The cluster key. A file that exists stays as it is.")
    private Path file;

    ClusterKeyCommand(Console console) {
        this.console = console;
    }

    @Override
    public Integer call() {
        boolean isNew = !Files.exists(file);
        try {
            console.out()
                    .print(ClusterKey.readOrCreate(file, UUID.randomUUID().toString())
                            .authority()
                            .trusted());
        } catch (IllegalArgumentException e) {
            throw new CommandFailure(String.valueOf(e.getMessage()), e);
        }
        if (isNew) {
            console.err()
                    .println("Created " + file + ". Keep it secret, and start each node with --secure " + file
                            + ". It also has the password of the user admin.");
        }
        return 0;
    }
}
