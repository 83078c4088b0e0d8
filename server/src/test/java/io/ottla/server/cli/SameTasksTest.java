package io.ottla.server.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.ottla.admin.Settings;
import io.ottla.admin.balance.Elections;
import io.ottla.server.Node;
import io.ottla.server.options.JoinOptions;
import io.ottla.server.options.NodeOptions;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The command line and the console give the same plan and the same warnings for each task. */
@Tag("nodes")
@Tag("part:cli")
class SameTasksTest {
    @TempDir
    static Path folder;

    private static OnNode cluster;
    private static Node second;
    private static KafkaProducer<String, String> open;

    @BeforeAll
    static void start() throws IOException {
        cluster = new OnNode(Node.start(options("node", 1)), folder);
        second = Node.start(options("second", 2)
                .withJoin(JoinOptions.together(List.of(cluster.node().akka()))));
        Awaitility.await()
                .atMost(Duration.ofMinutes(1))
                .until(() -> cluster.run(0, "cluster describe")
                        .out()
                        .contains(second.kafka().port() + ""));
        cluster.run(0, "topic create orders --partitions 2 --replication-factor 2 --config min.insync.replicas=2");
        cluster.run(0, "produce orders --partition 0 --file " + cluster.file("a\nb\nc\n"));
        cluster.run(
                0,
                "group reset billing --topic orders --to-offset 1 --execute --undo-file " + folder.resolve("billing"));
        cluster.run(
                0,
                "group reset workers --share --topic orders --to-earliest --execute --undo-file "
                        + folder.resolve("workers"));
        cluster.run(0, "topic create old-configs-placement --replication-factor 2");
        cluster.run(0, "acl add --user bob --topic read --consumer --group read");
        cluster.run(0, "user add bob --password-file " + cluster.file("a long password"));
        cluster.run(0, "quota set --user bob producer_byte_rate=1MiB");
        open = cluster.openTransaction("orders");
    }

    private static NodeOptions options(String name, int id) {
        return NodeOptions.dev(folder.resolve(name))
                .onFreePorts()
                .withSettings(Map.of(
                        "node.id", Integer.toString(id),
                        "authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer",
                        "super.users", "User:ANONYMOUS"));
    }

    @AfterAll
    static void stop() {
        open.close(Duration.ZERO);
        second.close();
        cluster.node().close();
    }

    /** {@code rows} has the places of the rows in both answers, and {@code fields} their columns; a colon separates differing names. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            group reset billing --all-topics --to-earliest --json | group/reset-plan?group=billing&to=beginning | | :/changes | topic partition committed_offset:from new_offset:to |
            group reset billing --all-topics --to-latest --json | group/reset-plan?group=billing&to=end | | :/changes | topic partition committed_offset:from new_offset:to | open transaction
            group reset billing --topic orders:0 --to-datetime @5 --json | group/reset-plan?group=billing&to=timestamp&at=5&topic=orders&partition=0 | | :/changes | partition new_offset:to |
            group reset biling --topic orders --to-offset 2 --json | group/reset-plan?group=biling&to=offset&at=2&topic=orders | | :/changes | partition committed_offset:from new_offset:to | does not exist
            group reset workers --all-topics --to-offset 1 --json | group/reset-plan?group=workers&to=offset&at=1 | | :/changes | partition committed_offset:from new_offset:to | delivered anew
            topic delete-records orders --before-offset 2 --dry-run --json | topics/orders/deletion-plan?before=offset&at=2 | | :/cuts | partition start before end | billing (1)
            partition move orders --replication-factor 1 --json | moves/plan | {'topic':'orders','factor':1} | :/moves | partition from to | min.insync.replicas=2
            partition move old-configs-placement --replication-factor 1 --json | moves/plan | {'topic':'old-configs-placement','factor':1} | :/moves | partition from to | One replica is left. Its records are unavailable while its node is down, and lost with its disk. Ottla needs this topic. It holds
            acl readers read --json | readers?topic=read | | :/data | principal allowed from except reason |
            user list --json | users | | :/data | name mechanisms |
            quota list --json | quotas | | :/data | entity quota value |
            topic create idle --config preallocate=true --config segment.ms=1d | topics/idle/settings | | | | preallocate has no effect
            transaction list --json | transactions | | :/data | transactional_id state producer_id partitions |
            transaction hanging --all --json | transactions/open | | :/transactions | topic partition start_offset state |
            cluster balance --json | balance | | /brokers | id replicas replicas_after |
            setting list --node 1 --all --json | settings?node=1 | | :/data | name value source |
            setting set log.preallocate=true | settings | {'name':'log.preallocate','value':'true'} | | | has no effect
            setting set --node 1 listeners=PLAINTEXT://127.0.0.1:1 | settings | {'node':1,'name':'listeners','value':'PLAINTEXT://127.0.0.1:1'} | | | has no effect
            """)
    void bothAgree(String command, String path, String body, String rows, String fields, String warning)
            throws Exception {
        CapturedCli printed = cluster.run(0, command);
        JsonNode served = cluster.http(body == null ? "GET" : "POST", "/console/api/" + path, body == null ? "" : body);

        if (rows != null) {
            assertThat(cells(OnNode.JSON.readTree(printed.out()), rows, fields, 0))
                    .isNotEmpty()
                    .isEqualTo(cells(served, rows, fields, 1));
        }
        List<String> warnings = Stream.concat(served.path("warnings").valueStream(), Stream.of(served.path("loss")))
                .filter(JsonNode::isTextual)
                .map(JsonNode::asText)
                .toList();
        assertThat(printed.err()
                        .lines()
                        .map(line -> line.replaceAll(
                                "^warning: | ?Nothing was changed.*|^The time is .*|^this was a dry run.*", ""))
                        .filter(line -> !line.isEmpty()))
                .containsExactlyElementsOf(warnings);
        assertThat(String.join(" ", warnings))
                .matches(text -> warning == null ? text.isEmpty() : text.contains(warning));
    }

    /** Each front end changes the entry of its own name, and the lists must then be alike. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            acl add --user WHO --topic acl --producer | acls | {'user':'WHO','resource_type':'TOPIC','name':'acl','operation':'PRODUCER'} | acl list --user WHO --topic acl --json | WRITE
            acl add --user WHO --group acl --prefixed --deny --host 10.0.0.1 --operation read | acls | {'user':'WHO','resource_type':'GROUP','name':'acl','prefixed':true,'deny':true,'host':'10.0.0.1','operation':'READ'} | acl list --user WHO --deny --json | PREFIXED
            quota set --user WHO consumer_byte_rate=2KiB | quotas | {'entity':{'user':'WHO'},'quota':'consumer_byte_rate','value':'2KiB'} | quota list --user WHO --json | 2048
            """)
    void bothMakeTheSameChange(String command, String path, String body, String list, String result) throws Exception {
        cluster.run(0, command.replace("WHO", "typed"));
        cluster.http("POST", "/console/api/" + path, body.replace("WHO", "clicked"));

        Awaitility.await()
                .atMost(Duration.ofMinutes(1))
                .untilAsserted(() -> assertThat(cluster.run(0, list.replace("WHO", "clicked"))
                                .out()
                                .replace("clicked", "typed"))
                        .contains(result)
                        .isEqualTo(cluster.run(0, list.replace("WHO", "typed")).out()));
    }

    @Test
    void bothElectTheSameLeaders() throws Exception {
        cluster.run(0, "topic create elected --partitions 2 --replication-factor 2");
        cluster.run(0, "partition move elected --replicas 1,2 --execute");
        cluster.run(0, "partition elect elected");

        cluster.run(0, "partition move elected --partition 1 --replicas 2,1 --execute");
        JsonNode printed = OnNode.JSON.readTree(
                cluster.run(0, "partition elect elected --json").out());
        cluster.run(0, "partition move elected --partition 1 --replicas 1,2 --execute");
        JsonNode served = cluster.http("POST", "/console/api/elections", "{'topic':'elected'}");

        assertThat(cells(printed, ":/outcomes", "topic partition", 0))
                .containsExactly("\"elected\"", "1")
                .isEqualTo(cells(served, ":/outcomes", "topic partition", 1));
        assertThat(served.findValues("problem")).allMatch(JsonNode::isNull);
    }

    /** The pages have their own copies, because they warn while the user types. */
    @Test
    void thePagesWordALossAsTheCommandsDo() throws Exception {
        Map<String, String> ofCommands = new HashMap<>();
        cluster.http("GET", "/console/api/topics/orders/settings", "")
                .findValuesAsText("name")
                .forEach(name -> Settings.loss(name).ifPresent(loss -> ofCommands.put(name, loss)));

        assertThat(Pattern.compile("\\['(.+)', '(.+)'],")
                        .matcher(script("widgets/retention.js"))
                        .results()
                        .collect(Collectors.toMap(row -> row.group(1), row -> row.group(2) + " are deleted for good.")))
                .isNotEmpty()
                .allSatisfy((name, loss) -> assertThat(ofCommands).containsEntry(name, loss));
        assertThat(script("pages/cluster/elections.js").replaceAll("' \\+\\s+'", ""))
                .contains(Elections.LOSS);
    }

    private static String script(String path) throws IOException {
        try (InputStream in = SameTasksTest.class.getResourceAsStream("/io/ottla/console/static/" + path)) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    private static List<String> cells(JsonNode answer, String rows, String fields, int frontEnd) {
        List<String> cells = new ArrayList<>();
        for (JsonNode row : answer.at(nameIn(rows, frontEnd))) {
            assertThat(row.has(nameIn(fields.split(" ", -1)[0], frontEnd)))
                    .as("%s", row)
                    .isTrue();
            Stream.of(fields.split(" "))
                    .map(field -> row.path(nameIn(field, frontEnd)))
                    .forEach(cell -> cells.add(cell.isNull() ? "" : cell.toString()));
        }
        return cells;
    }

    private static String nameIn(String names, int frontEnd) {
        String name = names.contains(":") ? names.split(":", -1)[frontEnd] : names;
        // The commands write camel case.
        return frontEnd == 0
                ? Pattern.compile("_(.)")
                        .matcher(name)
                        .replaceAll(next -> next.group(1).toUpperCase(Locale.ROOT))
                : name;
    }
}
