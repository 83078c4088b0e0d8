package io.ottla.multinode.kubernetes;

import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.ottla.multinode.harness.ClientProcess;
import io.ottla.multinode.harness.Folders;
import io.ottla.multinode.harness.FreePorts;
import io.ottla.multinode.harness.Requirement;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPairGenerator;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.security.ssl.DefaultSslEngineFactory;
import org.jspecify.annotations.Nullable;

/**
 * The real etcd, API server and controllers of Kubernetes, on loopback. It has three machines in three zones, but no scheduler
 * and no kubelet: a {@link Namespace} runs the pods.
 */
final class ControlPlane implements AutoCloseable {
    static final List<String> ZONES = List.of("zone-a", "zone-b", "zone-c");

    private static final Duration WITHIN = Duration.ofMinutes(3);

    private final Path dir;
    private final String address = FreePorts.addresses(1).get(0);
    private final String token = UUID.randomUUID().toString();
    private final List<Process> processes = new ArrayList<>();
    private @Nullable HttpClient client;

    private ControlPlane(Path dir) {
        this.dir = dir;
    }

    static ControlPlane start(Path dir) {
        Stream.of("helm", "etcd", "kube-apiserver", "kube-controller-manager").forEach(Requirement::program);
        ControlPlane plane = new ControlPlane(dir);
        try {
            plane.startApiServer(plane.startEtcd());
            plane.startControllers();
            for (int machine = 0; machine < ZONES.size(); machine++) {
                Map<String, String> labels = Map.of("topology.kubernetes.io/zone", ZONES.get(machine));
                plane.post("/api/v1/nodes", Map.of("metadata", Map.of("name", "machine-" + machine, "labels", labels)));
            }
            return plane;
        } catch (RuntimeException | Error failure) {
            plane.close();
            throw failure;
        }
    }

    /** Has the file {@code kubeconfig} and the logs. */
    Path folder() {
        return dir;
    }

    String port() {
        return address.substring(address.indexOf(':') + 1);
    }

    JsonNode get(String path) {
        return call("GET", path, "");
    }

    JsonNode post(String path, Object body) {
        return call("POST", path, Json.of(body));
    }

    void patch(String path, Object body) {
        call("PATCH", path, Json.of(body));
    }

    /** The object may be gone already: the API server itself removes a pod that no machine runs. */
    void delete(String path) {
        HttpResponse<String> response = send("DELETE", path, "");
        if (response.statusCode() >= 300 && response.statusCode() != 404) {
            throw new AssertionError("DELETE " + path + " answered " + response.body());
        }
    }

    @Override
    public void close() {
        processes.forEach(process -> process.destroyForcibly().onExit().join());
    }

    private String startEtcd() {
        List<String> ports = FreePorts.addresses(2);
        String clients = "http://" + ports.get(0);
        String peers = "http://" + ports.get(1);
        run(
                "etcd",
                "--data-dir=" + dir.resolve("etcd"),
                "--listen-client-urls=" + clients,
                "--advertise-client-urls=" + clients,
                "--listen-peer-urls=" + peers,
                "--initial-advertise-peer-urls=" + peers,
                "--initial-cluster=default=" + peers);
        return clients;
    }

    private void startApiServer(String etcd) {
        Path key = Folders.write(dir.resolve("accounts.key"), newKey());
        run(
                "kube-apiserver",
                "--etcd-servers=" + etcd,
                "--bind-address=127.0.0.1",
                "--advertise-address=127.0.0.1",
                "--secure-port=" + port(),
                "--endpoint-reconciler-type=none",
                "--cert-dir=" + dir,
                "--token-auth-file=" + Folders.write(dir.resolve("tokens.csv"), token + ",admin,1,system:masters\n"),
                "--authorization-mode=RBAC",
                "--service-account-key-file=" + key,
                "--service-account-signing-key-file=" + key,
                "--service-account-issuer=test",
                "--service-cluster-ip-range=127.1.0.0/24",
                "--feature-gates=PodTopologyLabelsAdmission=true");
        await("the API server, whose log is in " + dir)
                .atMost(WITHIN)
                .pollInterval(Duration.ofMillis(250))
                .ignoreExceptions()
                .until(() -> send("GET", "/readyz", "").statusCode() == 200);
    }

    private void startControllers() {
        Path config = Folders.write(dir.resolve("kubeconfig"), """
                apiVersion: v1
                kind: Config
                clusters: [{name: test, cluster: {server: 'https://%s', certificate-authority: apiserver.crt}}]
                users: [{name: test, user: {token: '%s'}}]
                contexts: [{name: test, context: {cluster: test, user: test}}]
                current-context: test
                """.formatted(address, token));
        run(
                "kube-controller-manager",
                "--kubeconfig=" + config,
                "--secure-port=0",
                "--leader-elect=false",
                "--root-ca-file=" + dir.resolve("apiserver.crt"),
                "--controllers=statefulset,job,disruption,serviceaccount,garbagecollector,root-ca-cert-publisher");
    }

    private void run(String... words) {
        processes.add(ClientProcess.command(words).startLogging(dir.resolve(words[0] + ".log")));
    }

    private static String newKey() {
        try {
            KeyPairGenerator generator = KeyPairGenerator.getInstance("RSA");
            generator.initialize(2048);
            byte[] key = generator.generateKeyPair().getPrivate().getEncoded();
            return "-----BEGIN PRIVATE KEY-----\n" + Base64.getMimeEncoder().encodeToString(key)
                    + "\n-----END PRIVATE KEY-----\n";
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("this JVM has no RSA", e);
        }
    }

    private JsonNode call(String method, String path, String body) {
        HttpResponse<String> response = send(method, path, body);
        if (response.statusCode() >= 300) {
            throw new AssertionError(method + " " + path + " answered " + response.body());
        }
        return Json.parse(response.body());
    }

    private HttpResponse<String> send(String method, String path, String body) {
        HttpRequest request = HttpRequest.newBuilder(URI.create("https://" + address + path))
                .timeout(Duration.ofMinutes(1))
                .header("Authorization", "Bearer " + token)
                .header("Content-Type", method.equals("PATCH") ? "application/merge-patch+json" : "application/json")
                .method(method, HttpRequest.BodyPublishers.ofString(body))
                .build();
        return client().sendAsync(request, HttpResponse.BodyHandlers.ofString()).join();
    }

    /** Fails until the server has written its certificate, which it does before its key. */
    private HttpClient client() {
        if (client == null) {
            Folders.read(dir.resolve("apiserver.key"));
            Map<String, String> trust = Map.of(
                    "ssl.truststore.type",
                    "PEM",
                    "ssl.truststore.location",
                    dir.resolve("apiserver.crt").toString());
            try (DefaultSslEngineFactory factory = new DefaultSslEngineFactory()) {
                factory.configure(new ConfigDef().withClientSslSupport().parse(trust));
                client = HttpClient.newBuilder()
                        .version(HttpClient.Version.HTTP_1_1)
                        .proxy(HttpClient.Builder.NO_PROXY)
                        .sslContext(factory.sslContext())
                        .build();
            }
        }
        return client;
    }
}
