package io.ottla.server.cli.schedule;

import com.fasterxml.jackson.core.JsonProcessingException;
import io.ottla.server.check.CheckReport;
import io.ottla.server.cli.command.CommandFailure;
import io.ottla.server.cli.command.CommandGroup;
import io.ottla.server.cli.command.UsageError;
import io.ottla.server.cli.options.ConnectOptions;
import io.ottla.server.cli.options.JsonService;
import io.ottla.server.cli.output.Console;
import io.ottla.server.cli.output.OutputOptions;
import io.ottla.server.cli.output.Table;
import io.ottla.server.cli.output.Words;
import io.ottla.server.schedule.PendingRecords;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code ottla scheduled}. It calls the HTTP port of any node. */
@Command(name = "scheduled", description = "List and cancel records that wait for their time.")
public final class ScheduledCommand extends CommandGroup {
    private static final String SERVICE = "node with scheduled records";
    private static final int PAGE = 1_000;

    private final Console console;

    public ScheduledCommand(Console console) {
        this.console = console;
    }

    @Command(name = "list", description = "List your pending records by their time. An administrator sees all.")
    void list(
            @Parameters(arity = "0..1", paramLabel = "TOPIC", description = "Only those for this topic.") @Nullable
                    String topic,
            @Option(names = "--writer", paramLabel = "USER", description = "Only those of this user.") @Nullable
                    String writer,
            @Option(
                            names = {"-n", "--max"},
                            paramLabel = "n",
                            defaultValue = "100",
                            description = "At most so many (default: 100).")
                    int max,
            @Mixin ConnectOptions http,
            @Mixin OutputOptions output) {
        if (max < 1) {
            throw new UsageError("--max takes a number above 0");
        }
        JsonService node = http.service(SERVICE);
        List<PendingRecords.Pending> rows = new ArrayList<>();
        PendingRecords page = null;
        do {
            String query = "limit=" + Math.min(PAGE, max - rows.size()) + parameter("topic", topic)
                    + parameter("writer", writer) + parameter("after", page == null ? null : page.next());
            page = send(node, "GET", query, PendingRecords.class);
            rows.addAll(page.records());
        } while (page.next() != null && rows.size() < max);
        Table table = new Table("TIME", "TOPIC", "ID", "NUMBER", "WRITER", "BYTES", "PROBLEM");
        rows.forEach(one -> table.row(
                one.deliverAt(),
                one.topic(),
                Words.oneLine(Words.orDash(one.id())),
                one.number(),
                one.writer(),
                one.bytes(),
                Words.oneLine(Words.orDash(one.problem()))));
        output.print(console.out(), rows, table.withoutEmptyLastColumn()::print);
        if (page.next() != null) {
            console.err()
                    .println("These are the first of " + Words.count(page.total(), "record") + "; --max lists more.");
        }
    }

    @Command(name = "cancel", description = "Cancel a pending record. Exits with 1 if it is not pending.")
    void cancel(
            @Parameters(paramLabel = "TOPIC", description = "The record's topic.") String topic,
            @Option(names = "--id", paramLabel = "ID", description = "The id that its writer has given it.") @Nullable
                    String id,
            @Option(names = "--number", paramLabel = "n", description = "Its number in the list.") @Nullable
                    Long number,
            @Option(names = "--writer", paramLabel = "USER", description = "Its writer, if that is another user.")
                    @Nullable
                    String writer,
            @Mixin ConnectOptions http,
            @Mixin OutputOptions output) {
        if ((id == null) == (number == null)) {
            throw new UsageError("name the record with either --id or --number");
        }
        String query = parameter("topic", topic).substring(1)
                + parameter("id", id)
                + parameter("number", number)
                + parameter("writer", writer);
        PendingRecords.Pending cancelled = send(http.service(SERVICE), "DELETE", query, PendingRecords.Pending.class);
        output.print(
                console.out(),
                cancelled,
                out -> out.println("Cancelled the record for " + topic + " at " + cancelled.deliverAt() + "."));
    }

    private static String parameter(String name, @Nullable Object value) {
        return value == null ? "" : "&" + name + "=" + URLEncoder.encode(value.toString(), StandardCharsets.UTF_8);
    }

    private static <T> T send(JsonService node, String method, String query, Class<T> type) {
        try {
            return CheckReport.MAPPER.readValue(node.send(method, PendingRecords.PATH + "?" + query, ""), type);
        } catch (JsonProcessingException e) {
            throw new CommandFailure("what answers at " + node.url() + " is not a " + SERVICE, e);
        }
    }
}
