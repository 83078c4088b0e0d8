package io.ottla.server.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.server.Node;
import io.ottla.server.cli.CommandHelp.Example;
import io.ottla.server.cli.output.Console;
import io.ottla.server.options.NodeOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Runs the examples of the help in their order. They reach the node through the default profile, so no option is added to them. */
@Tag("nodes")
@Tag("part:cli")
class HelpExamplesTest {
    private static final Pattern WORD = Pattern.compile("'[^']*'|\\S+");

    /** They run until they are stopped, listen at a fixed address, or need a stopped node, a lost cluster or a worker's process. */
    private static final Pattern ONLY_PARSED = Pattern.compile(
            "ottla (dev|start|(mirror|streams) run|(cluster|user) recover|connect (create|start|plugins)|tier .*CLUSTER_ID)\\b.*");

    /** The node lacks what these commands act on. Its refusal shows that they have reached it. */
    private static final Map<String, String> REFUSALS = Map.of(
            "partition move",
            "node 2 is not a running broker",
            "partition (throttle|cancel)",
            "is being moved",
            "mirror link reverse",
            "no such link",
            "tier (undelete|erase)",
            "keeps no such copy",
            "connect (?!list).*",
            "Connector orders-sink not found",
            "streams (describe|stop)",
            "word-count is not running");

    @TempDir
    static Path folder;

    private static final Map<String, String> REPLACEMENTS = new HashMap<>();
    private static OnNode cluster;
    private static Node source;
    private static KafkaProducer<String, String> open;

    @BeforeAll
    static void start() throws IOException {
        System.setProperty("ottla.config.home", folder.toString());
        Path disk = folder.resolve("disk2");
        cluster = new OnNode(
                Node.start(NodeOptions.dev(folder.resolve("node"))
                        .onFreePorts()
                        .withSettings(Map.of(
                                "log.dirs", folder.resolve("disk1") + "," + disk,
                                "remote.log.storage.system.enable", "true",
                                "ottla.tier.url",
                                        folder.resolve("store").toUri().toString(),
                                "authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer",
                                "super.users", "User:ANONYMOUS"))),
                folder);
        source = Node.start(NodeOptions.dev(folder.resolve("source")).onFreePorts());
        CapturedCli.run(
                0,
                "profile add test -b " + cluster.node().kafka() + " --url "
                        + cluster.node().httpUrl());
        CapturedCli.run(0, "profile use test");

        CapturedCli.run(0, "produce clicks --partition 0 --file " + cluster.file("a") + " -b " + source.kafka());
        cluster.run(0, "topic create events --config remote.storage.enable=true");
        cluster.run(
                0,
                "group reset reports --topic events --to-earliest --execute --undo-file " + folder.resolve("reports"));
        cluster.run(
                0,
                "group reset word-count --topic events --to-latest --execute --undo-file "
                        + folder.resolve("word-count"));
        cluster.run(
                0,
                "group reset mailers --share --topic events --to-latest --execute --undo-file "
                        + folder.resolve("mailers"));
        cluster.run(0, "topic create checkout");
        open = cluster.openTransaction("checkout");

        file(
                "payment.avsc",
                "{\"type\":\"record\",\"name\":\"Payment\",\"fields\":[{\"name\":\"amount\",\"type\":\"int\"}]}");
        file("cluster", "topics:\n  shop.orders:\n");
        file("alice.password", "a long password");
        file("east.properties", "security.protocol=PLAINTEXT");
        List.of("undo.json", "certificates", "cluster.key")
                .forEach(name -> REPLACEMENTS.put(name, folder.resolve(name).toString()));
        Path log = Files.createDirectories(folder.resolve("offline/data/orders-0"));
        Files.createFile(log.resolveSibling(".lock"));
        String segment = "00000000000000000000.log";
        Files.copy(find(folder.resolve("source"), "clicks-0").resolve(segment), log.resolve(segment));
        REPLACEMENTS.putAll(Map.of(
                "ottla-data/data/orders-0",
                log.toString(),
                "ottla-data/data/orders-0/" + segment,
                log.resolve(segment).toString(),
                "1:/mnt/disk2/ottla",
                "1:" + disk,
                "kafka1:9092",
                source.kafka().toString(),
                "http://kafka1:8080",
                source.httpUrl()));
    }

    private static Path find(Path data, String partition) throws IOException {
        try (var found = Files.find(data, 3, (path, attributes) -> path.endsWith(partition))) {
            return found.findAny().orElseThrow();
        }
    }

    private static void file(String name, String text) throws IOException {
        REPLACEMENTS.put(name, Files.writeString(folder.resolve(name), text).toString());
    }

    @AfterAll
    static void stop() {
        System.clearProperty("ottla.config.home");
        open.close(Duration.ZERO);
        cluster.node().close();
        source.close();
    }

    static List<Example> examples() {
        return CommandHelp.read().examples();
    }

    @ParameterizedTest
    @MethodSource("examples")
    void anExampleWorks(Example example) {
        List<String> words = WORD.matcher(example.line())
                .results()
                .map(word -> word.group().replace("'", ""))
                .toList();
        String input = words.get(0).equals("echo") ? words.get(1) + "\n" : "";
        List<String> typed = words.subList(words.indexOf("ottla") + 1, words.size());
        assertThat(String.join(" ", typed) + " ").startsWith(example.command() + " ");
        int nameWords = example.command().split(" ").length;
        List<String> replaced = new ArrayList<>(typed);
        replaced.subList(nameWords, replaced.size()).replaceAll(word -> REPLACEMENTS.getOrDefault(word, word));
        String[] arguments = replaced.toArray(String[]::new);

        if (ONLY_PARSED.matcher(example.line()).matches()) {
            new OttlaCli(Console.ofProcess(), arguments[0]).root().parseArgs(arguments);
        } else if (example.command().matches("mirror link (pause|promote)|cluster health")) {
            // A link takes a moment to find its topics, and to catch up.
            Awaitility.await().atMost(Duration.ofMinutes(1)).untilAsserted(() -> run(example, input, arguments));
        } else {
            run(example, input, arguments);
        }
    }

    /** The user confirms with the name that the example acts on. */
    private static void run(Example example, String input, String[] arguments) {
        CapturedCli cli = new CapturedCli();
        int nameWords = example.command().split(" ").length;
        boolean atTerminal = input.isEmpty() && arguments.length > nameWords;
        int exitCode = cli.execute(atTerminal, atTerminal ? arguments[nameWords] + "\n" : input, arguments);

        String refusal = REFUSALS.keySet().stream()
                .filter(example.command()::matches)
                .map(REFUSALS::get)
                .findAny()
                .orElse(null);
        assertThat(exitCode)
                .as("%s: %s%s", example.line(), cli.out(), cli.err())
                .isEqualTo(refusal == null ? 0 : 1);
        if (refusal != null) {
            assertThat(cli.out() + cli.err()).contains(refusal);
        }
    }
}
