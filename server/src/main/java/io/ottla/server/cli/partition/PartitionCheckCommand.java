package io.ottla.server.cli.partition;

import com.fasterxml.jackson.core.JsonProcessingException;
import io.ottla.actors.checking.RequestedCheck.Progress;
import io.ottla.admin.Units;
import io.ottla.server.check.CheckReport;
import io.ottla.server.cli.command.CommandFailure;
import io.ottla.server.cli.command.UsageError;
import io.ottla.server.cli.options.ConnectOptions;
import io.ottla.server.cli.options.JsonService;
import io.ottla.server.cli.output.Console;
import io.ottla.server.cli.output.OutputOptions;
import io.ottla.server.cli.output.Table;
import io.ottla.server.cli.output.Words;
import java.io.PrintStream;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code ottla partition check}. It calls the HTTP port of any node. */
@Command(name = "check", description = "Read every replica's segments now, to find damage. Exits with 1 on a fault.")
final class PartitionCheckCommand implements Callable<Integer> {
    private static final String SERVICE = "node that checks logs";
    private static final long PAUSE_MS = 500;

    /** Without a terminal, progress is told so seldom. */
    private static final int POLLS_FOR_A_LINE = 20;

    /** A node that does not answer one poll may still be reading. */
    private static final int POLLS_AFTER_A_FAILURE = 3;

    private final Console console;

    @Parameters(arity = "0..1", paramLabel = "TOPIC", description = "Only this topic.")
    private @Nullable String topic;

    @Mixin
    private PartitionCommand.Numbers numbers;

    @Option(
            names = "--throttle",
            paramLabel = "RATE",
            description = "Bytes a second for each broker (default: 100MiB).")
    private String throttle = "100MiB";

    @Mixin
    private ConnectOptions http;

    @Mixin
    private OutputOptions output;

    PartitionCheckCommand(Console console) {
        this.console = console;
    }

    @Override
    public Integer call() {
        String query = query();
        JsonService node = http.service(SERVICE);
        CheckReport report = send(node, "POST", CheckReport.PATH + query);
        for (int polls = 1, doubts = 0;
                !report.hasEnded() || (hasFailure(report) && ++doubts <= POLLS_AFTER_A_FAILURE);
                polls++) {
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(PAUSE_MS));
            report = send(node, "GET", CheckReport.PATH + "/" + report.id() + query);
            if (!report.hasEnded() && (console.errIsTerminal() || polls % POLLS_FOR_A_LINE == 0)) {
                console.err()
                        .print("read " + Words.bytes(report.sum(Progress::checkedBytes)) + " of "
                                + Words.bytes(report.sum(Progress::totalBytes))
                                + (console.errIsTerminal() ? "    \r" : "\n"));
                console.err().flush();
            }
        }
        CheckReport last = report;
        output.print(console.out(), last, out -> print(out, last));
        return last.passed() ? 0 : 1;
    }

    private static boolean hasFailure(CheckReport report) {
        return report.nodes().stream().anyMatch(share -> share.progress().failure() != null);
    }

    private String query() {
        if (topic == null && !numbers.list.isEmpty()) {
            throw new UsageError("--partition needs a topic");
        }
        return "?bytes_per_second=" + Units.bytes("--throttle", throttle)
                + (topic == null ? "" : "&topic=" + URLEncoder.encode(topic, StandardCharsets.UTF_8))
                + (numbers.list.isEmpty()
                        ? ""
                        : "&partitions="
                                + numbers.list.stream().map(String::valueOf).collect(Collectors.joining(",")));
    }

    private static void print(PrintStream out, CheckReport report) {
        Table table = new Table("TOPIC", "PARTITION", "NODE", "FAULT");
        report.nodes()
                .forEach(share -> share.progress()
                        .findings()
                        .forEach(finding ->
                                table.row(finding.topic(), finding.partition(), share.node(), finding.reason())));
        long faults = report.sum(Progress::faults);
        if (faults > 0) {
            table.print(out);
        }
        report.nodes().stream()
                .filter(share -> share.progress().failure() != null)
                .forEach(share -> out.println("Node " + share.node() + " is not checked: "
                        + share.progress().failure()));
        out.println("Read " + Words.bytes(report.sum(Progress::checkedBytes)) + " in "
                + Words.count(report.sum(Progress::replicas), "replica") + ", and found "
                + Words.count(faults, "fault") + ".");
        if (faults > 0) {
            out.println("The nodes repair what another replica has. 'ottla cluster health' shows what is left.");
        }
    }

    private static CheckReport send(JsonService node, String method, String path) {
        try {
            return CheckReport.MAPPER.readValue(node.send(method, path, ""), CheckReport.class);
        } catch (JsonProcessingException e) {
            throw new CommandFailure("what answers at " + node.url() + " is not a " + SERVICE, e);
        }
    }
}
