package io.ottla.server.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.ottla.actors.metadata.security.FirstUser;
import io.ottla.server.Node;
import io.ottla.server.address.HostAndPort;
import io.ottla.server.lifecycle.StartFailure;
import io.ottla.server.options.JoinOptions;
import io.ottla.server.options.NodeOptions;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Nodes that share a cluster key, and those that do not fit them. */
@Tag("nodes")
@Tag("part:security")
class ClusterKeyTest {
    private static final Duration PATIENCE = Duration.ofSeconds(60);
    private static final String KEY = "ottla.cluster.key.file";
    private static final Map<String, String> LOGINS =
            Map.of("listeners", "SASL_PLAINTEXT://127.0.0.1:0", "sasl.enabled.mechanisms", "SCRAM-SHA-512");

    @TempDir
    Path root;

    private final List<Node> nodes = new ArrayList<>();

    @BeforeEach
    void useOwnProfiles() {
        System.setProperty("ottla.config.home", root.toString());
    }

    @AfterEach
    void stop() {
        nodes.forEach(Node::kill);
        System.clearProperty("ottla.config.home");
    }

    @Test
    void oneFileSecuresAllPortsAndGivesClientsTheirProfiles() throws Exception {
        Path key = key("cluster.key");
        Node first = start(options("1", Map.of(KEY, key.toString())));
        Node second = start(joining(first, "2", Map.of(KEY, key.toString())));
        String addresses = " -b " + second.kafka() + " --url " + second.httpUrl();
        Path password = Files.writeString(root.resolve("password"), "only-for-alice");

        CapturedCli.expect(0, "profile add admin --cluster-key " + key + addresses);
        CapturedCli.expect(
                0,
                "profile add alice --login alice --login-password-file " + password + " --cluster-key " + key
                        + addresses);
        Files.move(key, root.resolve("away"));

        assertThat(root.resolve("ottla/profiles/alice.properties")).content().doesNotContain("PRIVATE", "admin");
        CapturedCli.expect(0, "topic create orders --replication-factor 2 --profile admin");
        CapturedCli.expect(0, "user add alice --password-file " + password + " --profile admin");
        await().atMost(PATIENCE).untilAsserted(() -> {
            assertThat(CapturedCli.expect(1, "topic delete orders --yes --profile alice"))
                    .contains("access denied");
            CapturedCli.expect(0, "schema list --profile admin");
        });
        String trust = " --tls-ca " + root.resolve("1/certificates/ca.pem");
        assertThat(CapturedCli.expect(1, "topic list -b " + first.kafka())).contains("may require TLS");
        assertThat(CapturedCli.expect(1, "topic list -b " + first.kafka() + trust))
                .contains("requires a login");
        assertThat(CapturedCli.expect(1, "schema list --registry " + first.httpUrl() + trust))
                .contains("--login");
    }

    @Test
    void aNodeWithAnotherKeyOrNoneIsRefusedWithItsCause() {
        Node secured = start(options("1", Map.of(KEY, key("cluster.key").toString())));

        assertRefused(joining(secured, "2", Map.of(KEY, key("other.key").toString())), "has another cluster key");
        assertRefused(joining(secured, "3", Map.of()), "is secured, and this node is not");
    }

    @Test
    void aSecuredNodeJoinsNoOpenOne() {
        Node open = start(options("1", Map.of()));

        assertRefused(joining(open, "2", Map.of(KEY, key("cluster.key").toString())), "is not secured");
    }

    @Test
    void aNodeWithLoginsAdmitsNoNodeThatCannotProveItself() {
        Node withLogins = start(options("1", LOGINS).withFirstUser(FirstUser.of("admin", "secret")));

        assertRefused(joining(withLogins, "2", Map.of()), "is secured, and this node is not");
        assertRefused(joining(withLogins, "3", Map.of(KEY, key("own.key").toString())), "does not accept");
    }

    @Test
    void aNodeThatHasHadPeersGetsNoLoginsWithoutProof() {
        Node first = start(options("1", Map.of()));
        start(joining(first, "2", Map.of()));
        await().atMost(PATIENCE).until(() -> Files.exists(root.resolve("1/quorum/members.json")));
        nodes.forEach(Node::kill);

        assertThatThrownBy(() -> start(options("1", LOGINS))).hasMessageContaining("anybody could join");
    }

    @Test
    void anOpenClusterIsSecuredWithItsDataAndWithoutItsOldAdministrator() throws Exception {
        Node open = start(options("1", Map.of()));
        Path password = Files.writeString(root.resolve("password"), "anybody could set it");
        for (String user : List.of("shop", "admin")) {
            CapturedCli.expect(0, "user add " + user + " --password-file " + password + " -b " + open.kafka());
        }
        CapturedCli.expect(0, "topic create orders -b " + open.kafka());
        open.close();
        Path key = key("cluster.key");

        Node secured = start(options("1", Map.of(KEY, key.toString())));

        assertThat(CapturedCli.expect(0, "topic list --cluster-key " + key + " -b " + secured.kafka()))
                .contains("orders");
        String old =
                " --login admin --login-password-file " + password + " --cluster-key " + key + " -b " + secured.kafka();
        assertThat(CapturedCli.expect(1, "topic list" + old)).contains("authentication failed");
    }

    @Test
    void aKeysPasswordIsAppliedOnceAndANewKeyEndsIt() throws Exception {
        Path old = key("old.key");
        Path next = key("next.key");
        Path file = Files.copy(old, root.resolve("cluster.key"));
        Map<String, String> settings = Map.of(KEY, file.toString(), "super.users", "User:ops");
        Node first = start(options("1", settings));
        Path password = Files.writeString(root.resolve("password"), "only-for-ops");
        String asOps = " --login ops --login-password-file " + password + " --cluster-key " + file;
        CapturedCli.expect(
                0, "user add ops --password-file " + password + " --cluster-key " + file + " -b " + first.kafka());
        await().atMost(PATIENCE)
                .untilAsserted(() -> CapturedCli.expect(0, "user delete admin -b " + first.kafka() + asOps));
        first.close();

        Node node = start(options("1", settings));
        assertThat(CapturedCli.expect(0, "user list -b " + node.kafka() + asOps))
                .doesNotContain("admin");

        Path trusted = root.resolve("1/certificates/ca.pem");
        Files.writeString(file, Files.readString(old) + certificateOf(next));
        await().atMost(PATIENCE).until(() -> Files.readString(trusted).contains(certificateOf(next)));
        Files.writeString(file, Files.readString(next) + certificateOf(old));

        await().atMost(PATIENCE)
                .untilAsserted(() -> CapturedCli.expect(0, "user list --cluster-key " + next + " -b " + node.kafka()));
        assertThat(CapturedCli.expect(
                        1, "user list --cluster-key " + old + " --tls-ca " + trusted + " -b " + node.kafka()))
                .contains("authentication failed");
    }

    private static String certificateOf(Path key) {
        return CapturedCli.run(0, "cluster key " + key).out();
    }

    @Test
    void oneStoppedNodeOfThreeGivesAWayBackIn() throws Exception {
        Map<String, String> secured = Map.of(KEY, key("cluster.key").toString());
        Node first = start(options("1", secured));
        start(joining(first, "2", secured));
        Node third = start(joining(first, "3", secured));
        String trust = " --tls-ca " + root.resolve("1/certificates/ca.pem") + " -b " + first.kafka();
        Path password = Files.writeString(root.resolve("password"), "found again");
        String login = " --login admin --login-password-file " + password + trust;
        String recover = "user recover admin --password-file " + password + " --data " + root.resolve("3");
        CapturedCli.expect(1, "user list" + login);
        CapturedCli.expect(1, recover);

        third.close();
        CapturedCli.expect(0, recover);
        start(joining(first, "3", secured));

        await().atMost(PATIENCE).untilAsserted(() -> CapturedCli.expect(0, "user list" + login));
        assertThat(root.resolve("3/quorum/recovered-user")).doesNotExist();
        assertThat(CapturedCli.expect(1, "user delete admin" + login)).contains("last administrator");
        assertThat(CapturedCli.expect(0, "user list" + login)).contains("SCRAM-SHA-256,SCRAM-SHA-512");
    }

    /** With a plaintext listener first, the console's own client has no login. */
    @ParameterizedTest
    @ValueSource(strings = {"", "PLAINTEXT://127.0.0.1:0,"})
    void withoutAclsOnlyTheAdministratorChangesOthersOnBothPorts(String plaintext) throws Exception {
        Node node = start(options("1", Map.of())
                .withSettings(Map.of(
                        "ottla.roles", "broker,console",
                        "listeners", plaintext + "SASL_PLAINTEXT://127.0.0.1:0",
                        "sasl.enabled.mechanisms", "SCRAM-SHA-512"))
                .withFirstUser(FirstUser.of("admin", "secret")));
        assertThat(post(node, "admin", "users", "alice")).startsWith("200");

        assertThat(post(node, "alice", "users/password", "admin")).startsWith("403");
        assertThat(post(node, "alice", "users", "bob")).startsWith("403");
        assertThat(post(node, "alice", "users/password", "alice")).startsWith("200");
        assertThat(post(node, "admin", "users/delete", "admin")).startsWith("4").contains("last administrator");
        Path password = Files.writeString(root.resolve("password"), "secret");
        String login = plaintext.isEmpty() ? " --login alice --login-password-file " + password : "";
        assertThat(CapturedCli.expect(1, "user delete admin -b " + node.kafka() + login))
                .contains("super.users")
                .doesNotContain("acl add");
        assertThat(post(node, "admin", "users/delete", "alice")).startsWith("200");
        assertThat(post(node, "alice", "users/password", "alice")).startsWith("401");
    }

    /** The status and the body of the console's answer. Every password is "secret". */
    private static String post(Node node, String caller, String path, String user) throws Exception {
        String login = Base64.getEncoder().encodeToString((caller + ":secret").getBytes(StandardCharsets.UTF_8));
        HttpResponse<String> response = HttpClient.newHttpClient()
                .send(
                        HttpRequest.newBuilder(URI.create(node.httpUrl() + "/console/api/" + path))
                                .header("Authorization", "Basic " + login)
                                .header("Content-Type", "application/json")
                                .POST(HttpRequest.BodyPublishers.ofString(
                                        "{\"name\":\"" + user + "\",\"password\":\"secret\"}"))
                                .build(),
                        HttpResponse.BodyHandlers.ofString());
        return response.statusCode() + " " + response.body();
    }

    @Test
    void aRefusedStartCreatesNothing() {
        String start = "start --data " + root.resolve("new") + " --akka 127.0.0.1:0 --http 127.0.0.1:0 --check";

        assertThat(CapturedCli.expect(2, start + " --kafka 0.0.0.0:0")).contains("--secure FILE", "--insecure");
        assertThat(CapturedCli.expect(2, start + " --secure " + root.resolve("absent")))
                .contains("does not exist");
        CapturedCli.expect(0, start + " --kafka 0.0.0.0:0 --insecure");
        String signed = start
                + " --set ottla.http.bearer.jwks.url=http://127.0.0.1:26999/keys --set ottla.http.bearer.jwt.issuer=shop";
        assertThat(CapturedCli.expect(2, signed)).contains("ottla.http.bearer.jwt.audience");
        CapturedCli.expect(0, signed + " --set ottla.http.bearer.allow.unverified.audience=true");
        CapturedCli.expect(0, start + " --kafka 0.0.0.0:0 --advertise node1 --secure " + key("cluster.key"));
        assertThatThrownBy(() ->
                        start(options("new", Map.of(KEY, root.resolve("absent").toString()))))
                .hasMessageContaining("does not exist");
        assertThat(root.resolve("new")).doesNotExist();
    }

    private void assertRefused(NodeOptions options, String cause) {
        assertThatThrownBy(() -> start(options))
                .isInstanceOf(StartFailure.class)
                .hasMessageContaining(cause);
        assertThat(options.dataDir().resolve("quorum/meta.properties"))
                .as("written on admission")
                .doesNotExist();
    }

    private Path key(String name) {
        Path file = root.resolve(name);
        assertThat(CapturedCli.run(0, "cluster key " + file).out())
                .contains("BEGIN CERTIFICATE")
                .doesNotContain("KEY");
        return file;
    }

    private NodeOptions options(String folder, Map<String, String> settings) {
        Map<String, String> all = new HashMap<>(settings);
        all.put("ottla.roles", "broker,registry");
        return NodeOptions.dev(root.resolve(folder)).onFreePorts().withSettings(all);
    }

    private NodeOptions joining(Node member, String folder, Map<String, String> settings) {
        List<HostAndPort> join = List.of(member.akka());
        return options(folder, settings).withJoin(new JoinOptions(join, Optional.empty(), Optional.empty()));
    }

    private Node start(NodeOptions options) {
        Node node = Node.start(options);
        nodes.add(node);
        return node;
    }
}
