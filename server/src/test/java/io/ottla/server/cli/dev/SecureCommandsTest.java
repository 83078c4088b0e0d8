package io.ottla.server.cli.dev;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.server.Node;
import io.ottla.server.cli.CapturedCli;
import io.ottla.server.cli.options.ClusterOptions;
import io.ottla.server.options.NodeOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.config.provider.FileConfigProvider;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** Runs commands against the node of {@code dev --secure}, in this JVM. */
@Tag("nodes")
@Tag("part:security")
class SecureCommandsTest {
    @TempDir
    static Path folder;

    private static Node node;

    @BeforeAll
    static void start() {
        DevSecurity security = new DevSecurity(NodeOptions.dev(folder).onFreePorts());
        node = Node.start(security.prepareSingleNode());
        assertThat(security.users().setUp(node.kafka())).contains("username=\"admin\"", "username=\"alice\"");
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    @Test
    void connectorsHaveAUserWithoutRightsOnTheCluster() {
        DevSecurity security = new DevSecurity(NodeOptions.dev(folder));
        Path password = folder.resolve("security/connect.password");
        assertThat(security.settings(Map.of())).containsEntry("ottla.connect.password.file", password.toString());
        assertThat(security.settings(Map.of("ottla.connect.config", "worker.properties")))
                .doesNotContainKey("ottla.connect.password.file");
        assertThat(security.settings(Map.of("ottla.roles", "broker, http")))
                .doesNotContainKeys("ottla.connect.user", "ottla.connect.password.file");
        assertThat(security.settings(Map.of("ottla.roles", "broker, connect"))).containsKey("ottla.connect.user");
        run(0, "topic create from-connector" + login("connect", password));
        assertThat(run(1, "user list" + login("connect", password))).contains("access denied");
    }

    @Test
    void takesTheAddressFromTheClientConfigUnlessItIsGiven() throws IOException {
        String settings = Files.readString(folder.resolve("security/admin.properties"));
        String address = node.kafka().toString();
        Path addresses = Files.writeString(folder.resolve("addresses"), "kafka=" + address);
        String provider = "\nconfig.providers=file\nconfig.providers.file.class=" + FileConfigProvider.class.getName();
        Path file = folder.resolve("addressed.properties");
        for (String written : List.of(address, "SASL_SSL://" + address, "${file:" + addresses + ":kafka}" + provider)) {
            Files.writeString(file, settings.replace(address, written));
            ClusterOptions options = CommandLine.populateCommand(new ClusterOptions(), "--client-config=" + file);
            assertThat(options.clientSettings(Map.of())).containsEntry("bootstrap.servers", address);
            assertThat(CapturedCli.expect(0, "user list --client-config " + file))
                    .contains("alice");
        }

        Files.writeString(file, settings.replace(address, "not an address"));
        run(0, "user list --client-config " + file);
    }

    @Test
    void theDocumentedDenialClosesTheSchemasTopicButNotTheRegistry() throws IOException {
        String denial = Files.readAllLines(Path.of("../docs/security/acls.md")).stream()
                .filter(line -> line.startsWith("ottla acl add") && line.contains("_schemas"))
                .findFirst()
                .orElseThrow();
        String wildcards = login("connect", folder.resolve("security/connect.password"));
        Path schema = Files.writeString(folder.resolve("text.avsc"), "\"string\"");
        String register = "schema register %s " + schema + " --registry https://" + node.http() + wildcards;
        Awaitility.await()
                .atMost(Duration.ofSeconds(60))
                .untilAsserted(() -> CapturedCli.expect(0, register.formatted("before")));
        run(0, "topic describe _schemas" + wildcards);

        run(0, denial.replace("ottla ", "").replace("'", "") + as("admin"));

        assertThat(run(1, "topic describe _schemas" + wildcards)).contains("access denied");
        CapturedCli.expect(0, register.formatted("after"));
    }

    @Test
    void namesWhatAClientLacksInOneLine() {
        assertThat(run(1, "topic list")).contains("TLS", "--tls-ca").hasLineCount(1);
        assertThat(run(1, "tail t" + trust())).contains("requires a login").hasLineCount(1);
        assertThat(run(1, "topic list" + login("admin", folder.resolve("security/alice.password"))))
                .contains("authentication failed")
                .hasLineCount(1);
        assertThat(run(1, "user list" + as("alice"))).contains("access denied").hasLineCount(1);
    }

    @Test
    void addsChangesAndDeletesAUser() throws IOException {
        Path first = Files.writeString(folder.resolve("first"), "\uFEFFa \"quoted\\\" pässword\r\n");
        Path second = Files.writeString(folder.resolve("second"), "another");

        run(0, "user add bob --password-file " + first + as("admin"));
        assertThat(run(1, "user add bob --password-file " + second + as("admin")))
                .contains("already exists");
        run(0, "topic list" + login("bob", first));
        run(0, "user password bob --password-file " + second + as("admin"));
        run(0, "topic list" + login("bob", second));
        run(0, "user delete bob" + as("admin"));

        assertThat(run(0, "user list" + as("admin")))
                .contains("alice", "SCRAM-SHA-256")
                .doesNotContain("bob");
    }

    @Test
    void keepsAnOldPasswordUntilAnotherChange() throws IOException {
        Path old = Files.writeString(folder.resolve("old"), "öld");
        Path current = Files.writeString(folder.resolve("current"), "current");
        String change = "user password carol --password-file " + current + as("admin");
        String overHttp = "schema list --registry https://" + node.http();
        run(0, "user add carol --password-file " + old + as("admin"));
        for (String time : List.of("7", "0s", "soon", "9999w")) {
            assertThat(run(2, change + " --keep-old " + time)).contains("--keep-old");
        }

        run(0, change + " --keep-old 7d");

        for (Path password : List.of(old, current)) {
            run(0, "topic list" + login("carol", password));
            Awaitility.await()
                    .atMost(Duration.ofSeconds(60))
                    .untilAsserted(() -> CapturedCli.expect(0, overHttp + login("carol", password)));
        }
        assertThat(run(0, "user list" + as("admin")))
                .contains("OLD PASSWORD UNTIL")
                .containsPattern("carol .* \\d{4}-.*Z");
        assertThat(run(0, "user list --json" + as("admin"))).containsOnlyOnce("oldPasswordUntil");

        run(0, change);

        assertThat(run(1, "topic list" + login("carol", old))).contains("authentication failed");
        CapturedCli.expect(1, overHttp + login("carol", old));
        assertThat(run(0, "user list" + as("admin"))).doesNotContain("OLD PASSWORD");
    }

    @Test
    void deletesDenialsOnlyOnRequest() {
        run(0, "acl add --user alice --topic shop --prefixed --producer" + as("admin"));
        run(0, "acl add --user alice --topic shop --prefixed --operation alter-configs --deny" + as("admin"));
        run(0, "topic create shop-1" + as("alice"));

        assertThat(run(0, "acl delete --topic shop --prefixed" + as("admin"))).contains("deleted 3 ACLs");
        assertThat(run(0, "acl list --topic shop --prefixed" + as("admin")))
                .contains("DENY")
                .doesNotContain("ALLOW");
        assertThat(run(1, "topic create shop-2" + as("alice"))).contains("access denied");
    }

    @Test
    void refusesAclsThatWouldHaveNoEffect() {
        assertThat(run(2, "acl add --user a --topic shop* --consumer")).contains("--prefixed");
        assertThat(run(2, "acl add --user a --group g --producer")).contains("no operation");
        assertThat(run(2, "acl add --user a --cluster --operation all --host somewhere"))
                .contains("IP address");
        assertThat(run(2, "acl delete")).contains("--user");
    }

    @Test
    void usesTheSameCredentialsOverHttps() {
        String list = "schema list --registry https://" + node.http();

        Awaitility.await()
                .atMost(Duration.ofSeconds(60))
                .untilAsserted(() -> CapturedCli.expect(0, list + as("admin")));
        assertThat(CapturedCli.expect(1, list)).contains("--tls-ca");
        assertThat(CapturedCli.expect(1, list + trust())).contains("--login");
        assertThat(CapturedCli.expect(2, list.replace("https", "http") + as("admin")))
                .contains("unencrypted");
    }

    @Test
    void keepsThePasswordOutOfASyntaxError() throws IOException {
        Path file = Files.writeString(
                folder.resolve("bad"), "security.protocol=SASL_SSL\nsasl.jaas.config=M required password=my hunter2;");

        assertThat(run(1, "topic list --client-config " + file))
                .contains("sasl.jaas.config")
                .doesNotContain("hunter2");
    }

    @Test
    void createsNothingWhenAStartIsRefused(@TempDir Path other) throws IOException {
        Path empty = Files.createFile(other.resolve("empty"));
        String start = "start --data " + other.resolve("new") + " --first-user a --first-user-password-file " + empty;
        assertThat(CapturedCli.expect(2, start)).contains("one line");
        assertThat(other.resolve("new")).doesNotExist();

        Files.createDirectory(other.resolve("quorum"));
        assertThatThrownBy(() -> new DevSecurity(NodeOptions.dev(other)).createFiles())
                .hasMessageContaining("without --secure");
        assertThat(other.resolve("security")).doesNotExist();
    }

    @Test
    void createsNothingWhenAPortIsTaken(@TempDir Path other) {
        for (int nodes : List.of(1, 3)) {
            String dev = "dev --secure --nodes " + nodes + " --data " + other + takenPort();
            assertThat(CapturedCli.expect(1, dev)).contains("cannot listen");
            assertThat(other).isEmptyDirectory();
        }
    }

    @Test
    void doesNotOpenASecuredFolder() {
        assertThat(CapturedCli.expect(1, "dev --data " + folder + takenPort())).contains("add --secure");
    }

    private static String as(String user) {
        return " --client-config " + folder.resolve("security/" + user + ".properties");
    }

    private static String takenPort() {
        return " --kafka " + node.kafka() + " --http 127.0.0.1:0 --akka 127.0.0.1:0";
    }

    private static String trust() {
        return " --tls-ca " + folder.resolve("security/ca.pem");
    }

    private static String login(String user, Path password) {
        return trust() + " --login " + user + " --login-password-file " + password;
    }

    private static String run(int exitCode, String line) {
        return CapturedCli.expect(exitCode, line + " --bootstrap " + node.kafka());
    }
}
