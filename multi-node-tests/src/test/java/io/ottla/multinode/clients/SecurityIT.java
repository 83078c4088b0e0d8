package io.ottla.multinode.clients;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.multinode.harness.Build;
import io.ottla.multinode.harness.ClientProcess;
import io.ottla.multinode.harness.Clients;
import io.ottla.multinode.harness.FreePorts;
import io.ottla.multinode.harness.NodeSettings;
import io.ottla.multinode.harness.Ottla;
import io.ottla.multinode.harness.OttlaProcess;
import java.io.IOException;
import java.io.OutputStream;
import java.net.Socket;
import java.net.SocketException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Follows the tour of docs/security.md on {@code dev --secure}, and logs real clients in with each mechanism. */
@Tag("system")
@Tag("part:security")
class SecurityIT {
    private static final List<String> WITH_PASSWORD = List.of("PLAIN", "SCRAM-SHA-256", "SCRAM-SHA-512");

    @TempDir
    static Path home;

    private static Path files;
    private static String mutualTls;
    private static String password;
    private static OttlaProcess node;

    @BeforeAll
    static void start() throws IOException, GeneralSecurityException {
        files = Files.createDirectories(home.resolve("ottla-data/security"));
        mutualTls = FreePorts.addresses(1).get(0);
        ClientIdentities.writeToken(files);
        Ottla.run("cluster", "certificates", "--dir", files + "/clients", "alice")
                .output();
        node = OttlaProcess.start(NodeSettings.named("SecurityIT")
                .withOption("--secure")
                .withData(home.resolve("ottla-data"))
                .with("listeners", "SASL_SSL://127.0.0.1:0,SSL://" + mutualTls)
                .with("listener.name.ssl.ssl.client.auth", "required")
                .with("listener.name.ssl.ssl.truststore.location", files + "/clients/ca.pem")
                .with("ssl.principal.mapping.rules", "RULE:^CN=(.*)$/$1/")
                .with("sasl.enabled.mechanisms", String.join(",", WITH_PASSWORD) + ",OAUTHBEARER")
                .with(
                        "sasl.oauthbearer.jwks.endpoint.url",
                        files.resolve("jwks.json").toUri().toString())
                .with("sasl.oauthbearer.expected.issuer", "tests")
                .with("sasl.oauthbearer.expected.audience", "ottla")
                .with("delegation.token.secret.key", "only-for-this-test"));
        password = Files.readString(files.resolve("alice.password")).strip();
    }

    @AfterAll
    static void stop() {
        node.close();
        assertThat(node.log()).doesNotContain(password, "only-for-this-test");
    }

    @Test
    void theTourDoesWhatItSays() throws IOException {
        String page = Files.readString(Build.compatibilityPage().resolveSibling("security.md"));
        int start = page.indexOf("## A five-minute tour");
        String tour = Pattern.compile("(?s)```sh\n(.*?)```")
                .matcher(page.substring(start, page.indexOf("\n## ", start)))
                .results()
                .map(block -> block.group(1))
                .collect(Collectors.joining())
                .replace("./ottla ", "ottla ")
                .replace("127.0.0.1:8080", node.addresses().http());
        String setUp = "cd '%s'; ottla() { '%s' \"$@\" --bootstrap %s; }; "
                .formatted(home, Build.launcher().toAbsolutePath(), node.bootstrap());

        ClientProcess.Result result = ClientProcess.command("bash", "-euo", "pipefail", "-c", setUp + tour)
                .environment("OTTLA_BUILD", "off")
                .within(Duration.ofMinutes(4))
                .run();

        assertThat(result.exitCode()).as(result.story()).isZero();
        assertThat(result.out())
                .containsSubsequence("added user bob", "refused", "User:bob", "tea", "set 1 quota", "KafkaCluster");
        assertThat(result.err()).contains("access denied");
    }

    @Test
    @EnabledOnOs(
            value = OS.LINUX,
            architectures = {"amd64", "aarch64"})
    void loadsBoringSslFromTheJar() {
        assertThat(node.log()).contains("Listener SASL_SSL uses TLS engine=boringssl");
    }

    @Test
    void kcatLogsInWithPasswordsAndACertificate() {
        for (String mechanism : WITH_PASSWORD) {
            kcat(login(mechanism) + " -P -p 0 -t alice-kcat")
                    .input(mechanism + "\n")
                    .output();
        }
        Path own = files.resolve("clients/alice/node.pem");
        String read = kcat("-b " + mutualTls + " -X security.protocol=SSL -X ssl.key.location=" + own
                        + " -X ssl.certificate.location=" + own + " -C -e -q -t alice-kcat")
                .output();

        assertThat(read.lines()).containsExactlyElementsOf(WITH_PASSWORD);
    }

    @Test
    void kafkaPythonAndKafkaJsLogInWithEveryMechanism() {
        String[] arguments = {node.bootstrap(), mutualTls, files.toString()};
        for (ClientProcess client : List.of(
                Clients.python("python_security.py", arguments),
                Clients.javaScript("kafkajs-security.js", arguments))) {
            assertThat(client.within(Duration.ofMinutes(2)).output().lines())
                    .containsExactly("PLAIN 0", "SCRAM-SHA-256 1", "SCRAM-SHA-512 2", "OAUTHBEARER 3", "SSL 4");
        }
    }

    @Tag("long")
    @ParameterizedTest
    @ValueSource(strings = {"PLAIN", "SCRAM-SHA-256", "SCRAM-SHA-512", "OAUTHBEARER", "SSL"})
    void oldJavaClientsLogIn(String mechanism) throws IOException, GeneralSecurityException {
        Path store = ClientIdentities.writeKeyStore(files);
        boolean sasl = !mechanism.equals("SSL");
        String module = switch (mechanism) {
            case "PLAIN" -> "plain.PlainLoginModule";
            case "OAUTHBEARER" -> "oauthbearer.OAuthBearerLoginModule";
            default -> "scram.ScramLoginModule";
        };
        String secret = mechanism.equals("OAUTHBEARER") ? Files.readString(files.resolve("alice.jwt")) : password;
        Path settings = Files.write(
                files.resolve("old.properties"),
                List.of(
                        "security.protocol=" + (sasl ? "SASL_SSL" : "SSL"),
                        "ssl.truststore.location=" + store,
                        "ssl.keystore.location=" + store,
                        "ssl.keystore.password=" + ClientIdentities.STORE_PASSWORD,
                        "sasl.mechanism=" + mechanism,
                        jaas(module, "alice", secret) + ";"));
        for (String version : List.of("2.1.1", "2.8.2")) {
            String bootstrap = sasl ? node.bootstrap() : mutualTls;
            assertThat(Clients.oldClient(version, bootstrap, "alice-" + mechanism + version, settings.toString())
                            .output())
                    .contains("consumed 50");
        }
    }

    @Test
    @Tag("long")
    void kafkasToolsManageAclsUsersAndQuotas() {
        tool("AclCommand", "admin", "--add --allow-principal User:carol --producer --topic sales");
        assertThat(tool("AclCommand", "admin", "--list --topic sales")).contains("User:carol", "WRITE");
        tool("AclCommand", "admin", "--remove --force --topic sales");
        assertThat(tool("AclCommand", "admin", "--list")).doesNotContain("User:carol");

        configs("--alter --add-config SCRAM-SHA-256=[password=secret]");
        configs("--alter --add-config producer_byte_rate=4096");
        assertThat(configs("--describe")).contains("SCRAM-SHA-256=iterations=4096", "producer_byte_rate=4096");
    }

    @Test
    @Tag("long")
    void aDelegationTokenActsAsItsOwnerUntilItExpires() throws IOException {
        String[] token = tool("DelegationTokenCommand", "alice", "--create --max-life-time-period -1")
                .lines()
                .filter(line -> line.contains("User:alice"))
                .findFirst()
                .orElseThrow()
                .split("\\s+");
        Path settings = Files.writeString(
                files.resolve("token.properties"),
                Files.readString(files.resolve("alice.properties")) + jaas("scram.ScramLoginModule", token[0], token[1])
                        + " tokenauth=\"true\";");
        ClientProcess produce = Ottla.at(
                        node.bootstrap(), "produce", "alice-token", "--client-config", settings.toString())
                .input("x\n");
        produce.output();

        assertThat(tool("DelegationTokenCommand", "alice", "--describe --owner-principal User:alice"))
                .contains(token[0]);
        tool("DelegationTokenCommand", "alice", "--renew --renew-time-period -1 --hmac " + token[1]);
        tool("DelegationTokenCommand", "alice", "--expire --expiry-time-period -1 --hmac " + token[1]);
        assertThat(produce.run().err()).contains("authentication failed");
    }

    @Test
    @Tag("long")
    void librdkafkaLogsInWithABearerToken() {
        assertThat(Clients.confluentPython("confluent_security.py", node.bootstrap(), files.toString())
                        .output())
                .contains("delivered");
    }

    @Test
    @Tag("long")
    void servesAUserAmong10000ConnectionsThatNeverAuthenticate() throws IOException {
        String[] address = node.bootstrap().split(":");
        byte[] startOfAClientHello = {22, 3, 1, 2, 0, 1};
        long bytesBefore = node.residentBytes();
        List<Socket> sockets = new ArrayList<>();
        try {
            for (int i = 0; i < 10_000; i++) {
                Socket socket = new Socket(address[0], Integer.parseInt(address[1]));
                sockets.add(socket);
                if (i % 2 == 0) {
                    socket.getOutputStream().write(startOfAClientHello);
                }
            }
            kcat(login("SCRAM-SHA-512") + " -P -t alice-crowded").input("x\n").output();
            assertThat(node.openFiles()).isLessThan(3_000);
            assertThat(node.residentBytes() - bytesBefore).isLessThan(512L << 20);
            for (Socket socket : sockets) {
                awaitDisconnect(socket);
            }
        } finally {
            for (Socket socket : sockets) {
                socket.close();
            }
        }
        assertThat(node.log()).contains("ottla.authentication.max.pending", "in state TLS_HANDSHAKE");
    }

    private static void awaitDisconnect(Socket socket) throws IOException {
        socket.setSoTimeout(90_000);
        try {
            socket.getInputStream().transferTo(OutputStream.nullOutputStream());
        } catch (SocketException closedWithUnreadBytes) {
            assertThat(closedWithUnreadBytes).hasMessageContaining("reset");
        }
    }

    private static String jaas(String module, String user, String secret) {
        return "sasl.jaas.config=org.apache.kafka.common.security.%s required username=\"%s\" password=\"%s\""
                .formatted(module, user, secret);
    }

    private static String login(String mechanism) {
        return "-b " + node.bootstrap() + " -X security.protocol=SASL_SSL -X sasl.mechanism=" + mechanism
                + " -X sasl.username=alice -X sasl.password=" + password;
    }

    private static ClientProcess kcat(String line) {
        return Clients.kcat((line + " -X ssl.ca.location=" + files.resolve("ca.pem")).split(" "));
    }

    private static String tool(String name, String user, String line) {
        return Clients.kafkaTool("org.apache.kafka.tools." + name, as(user, line))
                .output();
    }

    private static String configs(String line) {
        return Clients.kafkaTool(
                        "org.apache.kafka.tools.ConfigCommand",
                        as("admin", line + " --entity-type users --entity-name carol"))
                .output();
    }

    private static String[] as(String user, String line) {
        return (line + " --bootstrap-server " + node.bootstrap() + " --command-config "
                        + files.resolve(user + ".properties"))
                .split(" ");
    }
}
