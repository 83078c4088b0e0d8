package io.ottla.server.cli.mirror;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import io.ottla.server.cli.command.CommandFailure;
import io.ottla.server.cli.command.CommandGroup;
import io.ottla.server.cli.command.UsageError;
import io.ottla.server.cli.options.Seconds;
import io.ottla.server.cli.output.Console;
import io.ottla.server.cli.output.JsonOutput;
import java.io.PrintStream;
import java.net.URLEncoder;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The {@code mirror link} commands. They call the HTTP port of the cluster that holds the copies. */
@Command(name = "link", description = "Copy topics from another cluster with identical offsets, and fail over.")
public final class LinkCommand extends CommandGroup {
    private static final String ACCEPT_LOSS = "Give up the records that the source has taken since a promote.";

    /** The command cancels first, so that it can say what the promote waited for. The link does it if the command has gone. */
    private static final Duration CANCEL_GRACE = Duration.ofSeconds(5);

    private final Console console;

    public LinkCommand(Console console) {
        this.console = console;
    }

    @Command(name = "create", description = "Create a link and mirror the topics that match, now and later.")
    void create(
            @Mixin LinkOptions.Change link,
            @Option(
                            names = "--source",
                            required = true,
                            paramLabel = "HOST:PORT",
                            description = "The source's brokers.")
                    String source,
            @Option(
                            names = "--topics",
                            required = true,
                            paramLabel = "PATTERN",
                            description = "Regular expressions, separated by commas.")
                    String topics,
            @Mixin LinkOptions.Settings settings) {
        String body = JsonOutput.text(
                Map.of("configs", settings.entries(Map.of("bootstrap.servers", source, "topics", topics))));
        String query = "?link_name=" + URLEncoder.encode(link.name, UTF_8) + "&validate_only=" + link.dryRun;
        JsonNode results = link.api.send("POST", query, body).path("data");
        print(link, results, out -> {
            out.println((link.dryRun ? "would create link " : "created link ") + link.name);
            LinkTables.results(out, results);
        });
    }

    @Command(name = "list", description = "List the links.")
    void list(@Mixin LinkOptions api) {
        JsonNode links = api.get("").path("data");
        api.output.print(console.out(), links, LinkTables.links(links)::print);
    }

    @Command(name = "describe", description = "Show a link's settings and problems.")
    void describe(@Mixin LinkOptions api, @Parameters(paramLabel = "NAME", description = "The link.") String name) {
        JsonNode link = api.get(LinkOptions.path(name));
        JsonNode configs = api.get(LinkOptions.path(name) + "/configs").path("data");
        api.output.print(
                console.out(),
                Map.of("link", link, "configs", configs),
                out -> LinkTables.describe(out, link, configs));
    }

    @Command(name = "status", description = "Show each topic's state and lag, and what a failover now would lose.")
    void status(
            @Mixin LinkOptions api,
            @Parameters(arity = "0..1", paramLabel = "NAME", description = "The link (default: all).") @Nullable
                    String name) {
        Iterable<JsonNode> links = name == null ? api.get("").path("data") : List.of(api.get(LinkOptions.path(name)));
        JsonNode mirrors = api.get(LinkOptions.path(name == null ? "-" : name) + "/mirrors")
                .path("data");
        api.output.print(
                console.out(),
                Map.of("links", links, "mirrors", mirrors),
                out -> LinkTables.status(out, links, mirrors));
    }

    @Command(name = "alter", description = "Change a link's settings, such as its credentials or patterns.")
    void alter(
            @Mixin LinkOptions.Change link,
            @Mixin LinkOptions.Settings settings,
            @Option(names = "--unset", paramLabel = "KEY", description = "Reset a setting; repeatable.") @Nullable
                    List<String> unset) {
        List<Map<String, String>> entries = settings.entries(Map.of());
        if (unset != null) {
            unset.forEach(name -> entries.add(Map.of("name", name, "operation", "DELETE")));
        }
        if (entries.isEmpty()) {
            throw new UsageError("nothing to change: use --set, --unset or --source-config");
        }
        link.send("PUT", "/configs:alter", "", JsonOutput.text(Map.of("data", entries)));
        confirm(link, link.dryRun ? "would alter" : "altered");
    }

    @Command(name = "delete", description = "Delete a link and keep its topics.")
    void delete(
            @Mixin LinkOptions.Change link,
            @Option(
                            names = "--force",
                            description = "Fail over the topics that it still mirrors. Implies --accept-loss.")
                    boolean force,
            @Option(names = "--accept-loss", description = ACCEPT_LOSS) boolean acceptLoss) {
        link.api.cluster().announce(console);
        // The answer to the deletion has no body, and the link's reports go with it.
        JsonNode before = link.api.get(LinkOptions.path(link.name));
        link.send("DELETE", "", "&force=" + force + (acceptLoss ? "&accept_loss=true" : ""), "");
        LinkTables.lastWords(console.err(), before);
        confirm(link, link.dryRun ? "would delete" : "deleted");
    }

    @Command(name = "pause", description = "Stop copying. The topics stay read-only.")
    void pause(@Mixin LinkOptions.OnTopics topics) {
        report(topics.link, topics.send("pause", ""));
    }

    @Command(name = "resume", description = "Continue copying, and cancel a pending promote.")
    void resume(
            @Mixin LinkOptions.OnTopics topics,
            @Option(
                            names = "--accept-loss",
                            description =
                                    "Also continue DIVERGED, GAP and STALE partitions. This deletes records here.")
                    boolean acceptLoss) {
        if (acceptLoss) {
            topics.link.api.cluster().announce(console);
        }
        report(topics.link, topics.send("resume", "&accept_loss=" + acceptLoss));
    }

    @Command(name = "promote", description = "Make topics writable after copying everything. Needs the source.")
    void promote(
            @Mixin LinkOptions.OnTopics topics,
            @Option(
                            names = "--wait",
                            defaultValue = "60",
                            paramLabel = "SECONDS",
                            converter = Seconds.class,
                            description =
                                    "How long to wait; 0 returns at once (default: ${DEFAULT-VALUE})." + Seconds.HELP)
                    long seconds,
            @Option(
                            names = "--skip-groups",
                            description =
                                    "Do not wait for groups that have members here. Their offsets are not copied.")
                    boolean skipGroups,
            @Option(names = "--cancel-on-timeout", description = "Promote all topics within --wait, or none of them.")
                    boolean cancel,
            @Option(names = "--accept-loss", description = ACCEPT_LOSS) boolean acceptLoss) {
        if (cancel && seconds == 0) {
            throw new UsageError("--cancel-on-timeout needs a --wait above 0");
        }
        JsonNode results = topics.send(
                "promote",
                (skipGroups ? "&skip_groups=true" : "")
                        + (acceptLoss ? "&accept_loss=true" : "")
                        + (cancel
                                ? "&cancel_after_ms="
                                        + CANCEL_GRACE.plusSeconds(seconds).toMillis()
                                : ""));
        if (!topics.link.dryRun && seconds > 0) {
            PendingPromotes pending = new PendingPromotes(topics.link, results);
            pending.await(Duration.ofSeconds(seconds));
            pending.giveUp(cancel);
        }
        reportDeparture(topics, results);
    }

    @Command(name = "failover", description = "Make topics writable at once. What is not copied yet stays behind.")
    void failover(@Mixin LinkOptions.OnTopics topics) {
        topics.link.api.cluster().announce(console);
        reportDeparture(topics, topics.send("failover", ""));
    }

    @Command(name = "reverse", description = "On the old source: follow the cluster that the topics failed over to.")
    void reverse(
            @Mixin LinkOptions.OnTopics topics,
            @Option(
                            names = "--confirm",
                            description = "Save the records that were never copied to TOPIC.cut, and truncate them.")
                    boolean confirmed) {
        topics.link.api.cluster().announce(console);
        report(topics.link, topics.send("truncate-and-restore", "&confirm=" + confirmed));
    }

    @Command(
            name = "unfreeze",
            description = "On the old source: accept writes again after a promote or an unfinished reverse.")
    void unfreeze(
            @Mixin LinkOptions api,
            @Parameters(paramLabel = "TOPIC", description = "The read-only topic.") String topic) {
        Map<String, String> request = Map.of("topic_name", topic);
        api.send("POST", "/-/mirrors:unfreeze", JsonOutput.text(request));
        api.output.print(console.out(), request, out -> out.println(topic + ": writable"));
    }

    private void reportDeparture(LinkOptions.OnTopics topics, JsonNode results) {
        boolean ended = topics.isAll()
                && !topics.link.dryRun
                && !topics.link
                        .api
                        .get(LinkOptions.path(topics.link.name))
                        .path("finds_topics")
                        .asBoolean(true);
        report(
                topics.link,
                results,
                ended ? "link " + topics.link.name + " mirrors no new topics until 'resume --all'" : "");
    }

    private void report(LinkOptions.Change link, JsonNode results) {
        report(link, results, "");
    }

    private void report(LinkOptions.Change link, JsonNode results, String remark) {
        print(link, results, out -> {
            LinkTables.results(out, results);
            remark.lines().forEach(out::println);
        });
        long failed = results.findValues("error_code").stream()
                .filter(JsonNode::isNumber)
                .count();
        if (failed > 0) {
            throw new CommandFailure("not done for " + failed + " of " + results.size() + " topics");
        }
    }

    private void confirm(LinkOptions.Change link, String verb) {
        print(link, Map.of("link_name", link.name, "message", verb), out -> out.println(verb + " link " + link.name));
    }

    private void print(LinkOptions.Change link, Object json, Consumer<PrintStream> forPeople) {
        link.api.output.print(console.out(), json, forPeople.andThen(out -> {
            if (link.dryRun) {
                out.println("dry run: nothing was changed");
            }
        }));
    }
}
