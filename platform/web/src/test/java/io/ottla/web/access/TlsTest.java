package io.ottla.web.access;

import static akka.http.javadsl.server.Directives.complete;
import static akka.http.javadsl.server.Directives.path;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.web.FrontAccess;
import io.ottla.web.Gate;
import io.ottla.web.LargeHeadsTest;
import io.ottla.web.RouteSource;
import io.ottla.web.RunningFront;
import io.ottla.web.peer.NodeKey;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.SocketException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import javax.net.ssl.KeyManager;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManagerFactory;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("system")
@Tag("part:security")
class TlsTest {
    private static final RouteSource HELLO = () -> path("hello", () -> complete("hello"));
    private static final String PASSWORD = "changeit";

    @TempDir
    static Path folder;

    private static Path store;

    @BeforeAll
    static void makeACertificate() throws Exception {
        store = make("store.p12", "-0d");
    }

    /** A key whose certificate is valid for two days from this start. */
    private static Path make(String name, String start) throws Exception {
        Path file = folder.resolve(name);
        Process keytool = new ProcessBuilder(List.of(
                        Path.of(System.getProperty("java.home"), "bin", "keytool")
                                .toString(),
                        "-genkeypair",
                        "-alias",
                        "http",
                        "-keyalg",
                        "EC",
                        "-dname",
                        "CN=localhost",
                        "-ext",
                        "san=dns:localhost,ip:127.0.0.1",
                        "-validity",
                        "2",
                        "-storetype",
                        "PKCS12",
                        "-keystore",
                        file.toString(),
                        "-startdate",
                        start,
                        "-storepass",
                        PASSWORD))
                .inheritIO()
                .start();
        assertThat(keytool.waitFor()).isZero();
        return file;
    }

    /** The JDK checks the dates neither in a resumed session nor, as here, of a certificate that is itself in the trust store. */
    @Test
    void refusesAnExpiredClientCertificateThatTheHandshakeLetsPass() throws Exception {
        Path expired = make("expired.p12", "-3d");
        Tls tls = tls(Map.of(
                        "ssl.keystore.location",
                        store.toString(),
                        "ssl.keystore.type",
                        "PKCS12",
                        "ssl.keystore.password",
                        PASSWORD,
                        "ssl.truststore.location",
                        expired.toString(),
                        "ssl.truststore.type",
                        "PKCS12",
                        "ssl.truststore.password",
                        PASSWORD,
                        "ssl.client.auth",
                        "required"))
                .orElseThrow();
        KeyManagerFactory keys = KeyManagerFactory.getInstance("SunX509");
        keys.init(KeyStore.getInstance(expired.toFile(), PASSWORD.toCharArray()), PASSWORD.toCharArray());
        Sites sites = new Sites(List.of(), Optional.empty());
        try (RunningFront front = RunningFront.guarded(
                system -> new FrontAccess(
                        Optional.of(tls.server()),
                        AccessGate.of(
                                system, Optional.empty(), Optional.empty(), Optional.empty(), sites, NodeKey::random)),
                HELLO)) {
            assertThat(call(client(keys.getKeyManagers()), front))
                    .contains("401")
                    .contains("expired");
        }
    }

    @Test
    void boundsHeadsBehindTls() throws Exception {
        try (RunningFront front = front()) {
            LargeHeadsTest.assertBoundsHeads(front, client().sslContext().getSocketFactory());
        }
    }

    @Test
    void speaksTlsWithItsCertificate() throws Exception {
        try (RunningFront front = front()) {
            assertThat(call(client(), front)).isEqualTo("hello");
        }
    }

    @Test
    void isNotTrustedByThoseWhoDoNotKnowIt() {
        try (RunningFront front = front()) {
            assertThatThrownBy(() -> call(HttpClient.newHttpClient(), front)).isInstanceOf(SSLException.class);
        }
    }

    @Test
    void answersPlainHttpWithNothing() {
        try (RunningFront front = front()) {
            assertThatThrownBy(() -> front.get("/hello")).isInstanceOf(IOException.class);
        }
    }

    @Test
    void disconnectsAClientThatRenegotiates() throws Exception {
        try (RunningFront front = front()) {
            assertThat(answersAfterHandshakes(1, front)).isTrue();
            assertThat(answersAfterHandshakes(2, front)).isFalse();
        }
    }

    private static boolean answersAfterHandshakes(int count, RunningFront front) throws Exception {
        try (SSLSocket socket = (SSLSocket) client().sslContext()
                .getSocketFactory()
                .createSocket(InetAddress.getLoopbackAddress(), front.uri("/").getPort())) {
            socket.setSoTimeout(60_000);
            socket.setEnabledProtocols(new String[] {"TLSv1.2"});
            for (int i = 0; i < count; i++) {
                socket.startHandshake();
            }
            socket.getOutputStream().write("GET /hello HTTP/1.1\r\nHost: localhost\r\n\r\n".getBytes(UTF_8));
            return socket.getInputStream().read() >= 0;
        } catch (SSLException | SocketException disconnected) {
            return false;
        }
    }

    @Test
    void saysWhatIsWrongWithTheSettings() {
        assertThat(tls(Map.of())).isEmpty();
        assertThatThrownBy(() -> tls(Map.of(
                        "ssl.keystore.location", store.toString(),
                        "ssl.keystore.type", "PKCS12",
                        "ssl.keystore.password", "wrong")))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("TLS cannot be set up")
                .hasMessageNotContaining("wrong");
        assertThatThrownBy(() -> tls(
                        Map.of("ssl.keystore.location", folder.resolve("none").toString())))
                .isInstanceOf(IllegalArgumentException.class);
    }

    @Test
    void namesAnEmptyStore() throws IOException {
        String empty = Files.createFile(folder.resolve("empty.pem")).toString();

        assertThatThrownBy(() -> tls(Map.of("ssl.keystore.location", empty)))
                .hasMessage("TLS cannot be set up: " + empty + " is empty");
    }

    private static Optional<Tls> tls(Map<String, String> settings) {
        return Tls.of(settings, UnaryOperator.identity());
    }

    private static RunningFront front() {
        Tls tls = tls(Map.of(
                        "ssl.keystore.location",
                        store.toString(),
                        "ssl.keystore.type",
                        "PKCS12",
                        "ssl.keystore.password",
                        PASSWORD))
                .orElseThrow();
        return RunningFront.guarded(system -> new FrontAccess(Optional.of(tls.server()), Gate.OPEN), HELLO);
    }

    private static String call(HttpClient client, RunningFront front) throws Exception {
        URI uri = URI.create(front.uri("/hello").toString().replace("http://", "https://"));
        return client.send(HttpRequest.newBuilder(uri).build(), BodyHandlers.ofString())
                .body();
    }

    private static HttpClient client(KeyManager... keys) throws Exception {
        KeyStore trusted = KeyStore.getInstance("PKCS12");
        try (InputStream in = Files.newInputStream(store)) {
            trusted.load(in, PASSWORD.toCharArray());
        }
        TrustManagerFactory trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        trust.init(trusted);
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(keys, trust.getTrustManagers(), null);
        return HttpClient.newBuilder().sslContext(context).build();
    }
}
