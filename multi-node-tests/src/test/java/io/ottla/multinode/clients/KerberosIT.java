package io.ottla.multinode.clients;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.ottla.multinode.harness.ClientProcess;
import io.ottla.multinode.harness.Clients;
import io.ottla.multinode.harness.FreePorts;
import io.ottla.multinode.harness.JavaClients;
import io.ottla.multinode.harness.Kdc;
import io.ottla.multinode.harness.NodeSettings;
import io.ottla.multinode.harness.Ottla;
import io.ottla.multinode.harness.OttlaProcess;
import io.ottla.multinode.harness.Requirement;
import java.io.EOFException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.errors.SaslAuthenticationException;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.message.SaslAuthenticateRequestData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.security.plain.PlainLoginModule;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Clients and a link at a listener with GSSAPI, with MIT's KDC. Sessions last one second, so every client re-authenticates. */
@Tag("system")
@Tag("part:security")
class KerberosIT {
    private static final String SERVICE = "kafka/localhost";
    private static final String KRB5_CONF = "java.security.krb5.conf";

    @TempDir
    static Path folder;

    private static Kdc kdc;
    private static int port;
    private static OttlaProcess node;

    @BeforeAll
    static void start() throws IOException {
        kdc = new Kdc(folder);
        Stream.of(SERVICE, "alice", "ETL/worker", "stranger/host").forEach(principal -> kdc.add(principal, ""));
        System.setProperty(KRB5_CONF, kdc.config().toString());
        port = FreePorts.inARow(1);
        node = OttlaProcess.start(settings("KerberosIT", port, "")
                .with("listener.name.sasl_plaintext.gssapi.sasl.jaas.config", kdc.jaas(SERVICE))
                .with(
                        "sasl.kerberos.principal.to.local.rules",
                        "RULE:[2:$1-$2](ETL-.*)s/-/./L,RULE:[2:$1](stranger)s/r/@/,DEFAULT")
                .with("connections.max.reauth.ms", "1000")
                .with("delegation.token.secret.key", "only-for-this-test"));
    }

    @AfterAll
    static void stop() {
        Optional.ofNullable(node).ifPresent(OttlaProcess::close);
        Optional.ofNullable(kdc).ifPresent(Kdc::close);
    }

    @Test
    void theRulesNameTheJavaClientsUser() {
        assertThat(user("alice")).isEqualTo("User:alice");
        assertThat(user("ETL/worker")).isEqualTo("User:etl.worker");

        assertThatThrownBy(() -> user("stranger/host")).isInstanceOf(SaslAuthenticationException.class);
        await().untilAsserted(() -> assertThat(node.log()).contains("gives stranger/host@OTTLA.TEST no name"));
    }

    @Test
    void theJavaClientReauthenticates() {
        try (Admin admin = Admin.create(client("alice", port))) {
            await().until(() -> {
                admin.listTopics().names().get();
                return admin.metrics().values().stream()
                        .anyMatch(metric -> metric.metricName().name().equals("successful-reauthentication-total")
                                && (Double) metric.metricValue() > 0);
            });
        }
    }

    @Test
    void kcatAndTheCommandLineLogIn() throws IOException {
        Requirement.program("kinit");
        Requirement.require(
                hasSaslPlugin(), "kcat's GSSAPI plugin is missing: sudo apt-get install libsasl2-modules-gssapi-mit");
        kdc.configure(ClientProcess.command(
                        "kinit", "-k", "-t", kdc.keytab("alice").toString(), "alice"))
                .output();
        // Older versions of librdkafka do not re-authenticate; they connect again.
        String kcat = "-b localhost:" + port + " -X security.protocol=SASL_PLAINTEXT -X sasl.mechanism=GSSAPI"
                + " -X sasl.kerberos.min.time.before.relogin=0 -t tea -p 0 ";
        Path config = properties("alice.properties", client("alice", port));

        Ottla.run("topic", "create", "tea", "--client-config", config.toString())
                .environment("OTTLA_OPTS", kdc.jvmOption())
                .output();
        kdc.configure(Clients.kcat((kcat + "-P").split(" "))).input("green\n").output();

        assertThat(kdc.configure(Clients.kcat((kcat + "-C -c 1 -q").split(" "))).output())
                .isEqualTo("green\n");
    }

    @Test
    void bareTokensGetNoLastAnswerAndAReplayIsDisconnected() throws Exception {
        byte[] token;
        try (BareKerberosLogin client = new BareKerberosLogin(port, 0)) {
            token = client.logIn(kdc.jaas("alice"));
            client.send(new MetadataRequestData(), 1);
            assertThat(client.receive()).startsWith(0, 0, 0, ApiKeys.METADATA.id);
        }
        // The service's name is in clear, and the JDK finds its key in any case of letters.
        byte[] respelled =
                new String(token, ISO_8859_1).replace("localhost", "LocalHost").getBytes(ISO_8859_1);
        assertThat(respelled).isNotEqualTo(token);
        for (byte[] replay : List.of(token, respelled)) {
            try (BareKerberosLogin client = new BareKerberosLogin(port, 1)) {
                client.send(new SaslAuthenticateRequestData().setAuthBytes(replay), 1);
                // An error would end a Java client whose honest token was taken for a replay.
                assertThatThrownBy(client::receive).isInstanceOf(EOFException.class);
            }
        }
        await().untilAsserted(() -> assertThat(node.log()).contains("the Kerberos token is a replay"));
    }

    @Test
    void aReplacedKeytabAppliesAtOnceAndAnOutdatedOneStopsAStart() throws IOException {
        Path old = Files.copy(kdc.keytab(SERVICE), folder.resolve("old.keytab"));
        Path next = Files.copy(old, folder.resolve("next.keytab"));
        kdc.addNewKey(SERVICE, next);
        assertThatThrownBy(() -> user("alice")).isInstanceOf(SaslAuthenticationException.class);

        Files.move(next, kdc.keytab(SERVICE), StandardCopyOption.ATOMIC_MOVE);

        assertThat(user("alice")).isEqualTo("User:alice");
        String outdated = kdc.jaas(SERVICE).replace(kdc.keytab(SERVICE).toString(), old.toString());
        try (OttlaProcess refused = OttlaProcess.launch(settings("KerberosIT-outdated", FreePorts.inARow(1), "")
                .with("listener.name.sasl_plaintext.gssapi.sasl.jaas.config", outdated))) {
            assertThat(refused.awaitExit()).isNotZero();
            assertThat(refused.said() + refused.log())
                    .contains("the KDC refuses the key of " + SERVICE, old.toString())
                    .doesNotContain("\tat ");
        }
    }

    @Test
    @Tag("long")
    void aLinkOutlivesItsTicketsOnANodeThatStartedWithAJaasFileAndWithoutTheKdc() throws IOException {
        kdc.add("link", "-maxlife 5s");
        // The HTTP port needs a user with a password.
        String plain = PlainLoginModule.class.getName() + " required user_ops=tea; ";
        Path password = Files.writeString(folder.resolve("password"), "tea");
        Path jaas =
                Files.writeString(folder.resolve("jaas.conf"), "KafkaServer { " + plain + kdc.jaas(SERVICE) + " };");
        Map<String, Object> link = client("link", port);
        link.remove("bootstrap.servers");
        link.put("sasl.kerberos.min.time.before.relogin", "500");
        link.put("sasl.kerberos.ticket.renew.window.factor", "0.6");
        JavaClients.createTopic(node.bootstrap(), "orders", 1, Map.of());
        int targetPort = FreePorts.inARow(1);
        kdc.close();
        try (OttlaProcess target = OttlaProcess.start(
                settings("KerberosIT-target", targetPort, " -Djava.security.auth.login.config=" + jaas)
                        .with("sasl.enabled.mechanisms", "GSSAPI,PLAIN"))) {
            kdc.start();
            assertThat(target.log()).contains("The KDC has not confirmed the keytab");
            String create =
                    "mirror link create east --topics orders --source localhost:%d --source-config %s --url http://%s --login ops --login-password-file %s";
            Ottla.run(create.formatted(
                                    port,
                                    properties("link.properties", link),
                                    target.addresses().http(),
                                    password)
                            .split(" "))
                    .output();
            awaitMirrored(target, 1);

            // The keeper and the fetcher each hold a ticket. After two renewals of each, their first ones have expired.
            long logins = kdc.logins("link");
            await().until(() -> kdc.logins("link") >= logins + 5);
            awaitMirrored(target, 2);
            try (Admin admin = Admin.create(client("alice", targetPort))) {
                assertThat(JavaClients.get(admin.listTopics().names())).contains("orders");
            }
        }
    }

    private static void awaitMirrored(OttlaProcess target, int records) {
        JavaClients.produce(node.bootstrap(), "orders", 0, 1);
        await().untilAsserted(() ->
                assertThat(JavaClients.readAll(target.bootstrap(), "orders")).hasSize(records));
    }

    private static NodeSettings settings(String name, int kerberosPort, String jvmOptions) {
        return NodeSettings.named(name)
                .withEnvironment("OTTLA_OPTS", kdc.jvmOption() + jvmOptions)
                .with("listeners", "PLAINTEXT://127.0.0.1:0,SASL_PLAINTEXT://localhost:" + kerberosPort)
                .with("sasl.kerberos.service.name", "kafka");
    }

    private static Map<String, Object> client(String principal, int kerberosPort) {
        return new HashMap<>(Map.of(
                "bootstrap.servers",
                "localhost:" + kerberosPort,
                "security.protocol",
                "SASL_PLAINTEXT",
                "sasl.kerberos.service.name",
                "kafka",
                "sasl.jaas.config",
                kdc.jaas(principal)));
    }

    /** The owner of a new delegation token shows who the node takes the client for. */
    private static String user(String principal) {
        try (Admin admin = Admin.create(client(principal, port))) {
            return JavaClients.get(admin.createDelegationToken().delegationToken())
                    .tokenInfo()
                    .ownerAsString();
        }
    }

    private static Path properties(String name, Map<String, Object> settings) throws IOException {
        return Files.write(
                folder.resolve(name),
                settings.entrySet().stream().map(Object::toString).toList());
    }

    private static boolean hasSaslPlugin() {
        return ClientProcess.command(
                                "sh",
                                "-c",
                                "ls /usr/lib*/sasl2/libgssapiv2.so* /usr/lib/*/sasl2/libgssapiv2.so* | grep -q .")
                        .run()
                        .exitCode()
                == 0;
    }
}
