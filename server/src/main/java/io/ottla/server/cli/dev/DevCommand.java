package io.ottla.server.cli.dev;

import io.ottla.server.NodeProcess;
import io.ottla.server.ReadyLine;
import io.ottla.server.address.HostAndPort;
import io.ottla.server.cli.apply.LocalApply;
import io.ottla.server.cli.command.Launcher;
import io.ottla.server.cli.command.OttlaCommand;
import io.ottla.server.cli.command.UsageError;
import io.ottla.server.cli.command.Utf8Arguments;
import io.ottla.server.cli.options.Profiles;
import io.ottla.server.cli.output.Console;
import io.ottla.server.options.NodeOptions;
import io.ottla.server.options.OptionMerge;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code ottla dev}: one node, or a cluster of several, on this machine, without configuration. */
@Command(name = "dev", description = "Run one node, or a cluster of several, on this machine, without configuration.")
public final class DevCommand implements Callable<Integer> {
    private final Console console;
    private final OttlaCommand ottla;

    @Mixin
    private NodeArguments arguments;

    @Option(
            names = "--nodes",
            paramLabel = "N",
            description = "Number of nodes (default: 1). Each runs in its own process, on its own ports.")
    private int nodes = 1;

    @Option(names = "--secure", description = "Switch on TLS, logins and ACLs, and print the settings of two users.")
    private boolean secure;

    @Option(
            names = "--apply",
            paramLabel = "FILE|DIR",
            description =
                    "Create the topics, schemas and so on of these files, as 'apply --execute' does. May be repeated.")
    private List<Path> files = List.of();

    public DevCommand(Console console, OttlaCommand ottla) {
        this.console = console;
        this.ottla = ottla;
    }

    @Override
    public Integer call() throws InterruptedException {
        if (nodes < 1 || nodes > DevNodes.NODES_MAX) {
            throw new UsageError("--nodes: " + nodes + " is not between 1 and " + DevNodes.NODES_MAX);
        }
        if (nodes > 1 && arguments.joinsOthers()) {
            throw new UsageError("--nodes creates its own cluster: remove --join, --bootstrap-expect and --advertise");
        }
        NodeOptions options = OptionMerge.merge(NodeOptions.Mode.DEV, Map.of(), arguments.flags());
        if (secure && !options.join().join().isEmpty()) {
            throw new UsageError("--secure creates its own cluster: remove --join");
        }
        if (!secure) {
            new DevSecurity(options).requireAbsent();
        }
        Optional<DevSecurity> security = secure ? Optional.of(new DevSecurity(options)) : Optional.empty();
        if (nodes > 1) {
            arguments.flags().set().values().forEach(Utf8Arguments::requireEncodable);
            return DevNodes.run(
                    nodes, arguments.flags(), security, console.out(), (kafka, url) -> setUp(security, kafka, url));
        }
        return NodeProcess.run(
                security.isPresent() ? security.get().prepareSingleNode() : options,
                console.out(),
                new ReadyLine.Hint(Launcher.name(), Profiles.userHasDefault()),
                ottla.verbose(),
                node -> setUp(security, node.kafka(), node.httpUrl()).forEach(console.out()::println));
    }

    /** Fills the running cluster, and returns the texts to print. */
    private List<String> setUp(Optional<DevSecurity> security, HostAndPort kafka, String url) {
        List<String> texts = new ArrayList<>();
        security.ifPresent(on -> texts.add(on.users().setUp(kafka)));
        if (!files.isEmpty()) {
            texts.add(LocalApply.run(
                    files,
                    System.getenv(),
                    kafka.asLocalClientSeesIt().toString(),
                    url,
                    security.map(on -> on.users().ofAdministrator())));
        }
        return texts;
    }
}
