package io.ottla.server.cli.apply;

import io.ottla.server.cli.apply.cluster.Cluster;
import io.ottla.server.cli.apply.cluster.Remarks;
import io.ottla.server.cli.apply.files.Export;
import io.ottla.server.cli.apply.files.FileSchema;
import io.ottla.server.cli.apply.state.Scope;
import io.ottla.server.cli.command.CommandFailure;
import io.ottla.server.cli.output.Console;
import io.ottla.server.cli.output.JsonOutput;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.Callable;
import org.apache.kafka.clients.admin.Admin;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code ottla export}. */
@Command(name = "export", description = "Print the cluster as YAML for 'apply', without secrets.")
public final class ExportCommand implements Callable<Integer> {
    private final Console console;

    @Mixin
    private Selection selection;

    @Option(names = "--prefix", paramLabel = "PREFIX", description = "Only names with this prefix. May be repeated.")
    private List<String> prefixes = List.of();

    @Option(names = "--json-schema", description = "Print the JSON Schema of such files instead, for editors.")
    private boolean jsonSchema;

    public ExportCommand(Console console) {
        this.console = console;
    }

    @Override
    public Integer call() throws IOException {
        if (jsonSchema) {
            JsonOutput.print(console.out(), FileSchema.json());
            return 0;
        }
        Scope scope = prefixes.isEmpty() ? Scope.ALL : Selection.scope("--prefix", prefixes);
        try (Admin admin = selection.cluster.admin()) {
            Cluster cluster = new Cluster(selection.target(admin));
            String text = Export.of(cluster.export(selection.kinds(), scope));
            Remarks remarks = cluster.remarks();
            remarks.unseen().addAll(remarks.refusals());
            remarks.unseen().addAll(remarks.denials());
            console.out().print(text);
            console.out().flush();
            Selection.report(console, remarks);
            if (!remarks.unseen().isEmpty()) {
                throw new CommandFailure("the export is incomplete; narrow it with --prefix or --kind");
            }
        }
        return 0;
    }
}
