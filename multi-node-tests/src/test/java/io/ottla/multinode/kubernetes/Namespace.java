package io.ottla.multinode.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.ottla.multinode.harness.ClientProcess;
import io.ottla.multinode.harness.Folders;
import io.ottla.multinode.harness.FreePorts;
import io.ottla.multinode.harness.Ottla;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A namespace with the "restricted" pod security standard, and the release "ottla" in it. Not thread-safe. */
final class Namespace implements AutoCloseable {
    private static final Duration WITHIN = Duration.ofMinutes(4);

    private final ControlPlane plane;
    private final String name;
    private final Path dir;
    private final Kubelet kubelet;
    private final List<String> values = new ArrayList<>(List.of("settings.ottla.shutdown.drain.ms=0"));
    private final List<String> credentials = new ArrayList<>();

    private boolean hasKey = true;

    Namespace(ControlPlane plane, String name, Containers containers) {
        this.plane = plane;
        this.name = name;
        this.dir = plane.folder().resolve(name);
        Map<String, String> labels = Map.of("pod-security.kubernetes.io/enforce", "restricted");
        plane.post("/api/v1/namespaces", Map.of("metadata", Map.of("name", name, "labels", labels)));
        this.kubelet = new Kubelet(new Pod.Surroundings(plane, containers, dir, dir.resolve("dns/hosts")), name);
        for (String port : List.of("kafka", "external", "internal", "http", "cluster")) {
            values.add("ports." + port + "=" + FreePorts.inARow(1));
        }
    }

    /** Has the claims' folders and the pods' logs. */
    Path folder() {
        return dir;
    }

    /** Adds values for all later calls of Helm. */
    void set(String... more) {
        values.addAll(List.of(more));
    }

    /** The pods of nodes are created, and never run. */
    void runOnlyHooks() {
        kubelet.runOnlyHooks();
    }

    void createSecret(String secret, Map<String, String> data) {
        plane.post(path("/api/v1", "secrets"), Map.of("metadata", Map.of("name", secret), "stringData", data));
    }

    /** Says in the values whether the cluster is open. Otherwise it has a cluster key. */
    void setOpen(boolean open) {
        hasKey = !open;
        set("security.insecure=" + open);
    }

    /** Makes Secrets with certificates and a password, which replace the cluster key, and names them in the values. */
    void useCertificates() {
        hasKey = false;
        Path ca = dir.resolve("ca");
        String domain = "." + name + ".svc.cluster.local";
        Ottla.run("cluster", "certificates", "--dir", ca.toString(), "ottla,ottla" + domain + ",*.ottla-nodes" + domain)
                .output();
        createSecret(
                "certificates",
                Map.of(
                        "ca.pem",
                        Folders.read(ca.resolve("ottla/ca.pem")),
                        "node.pem",
                        Folders.read(ca.resolve("ottla/node.pem"))));
        createSecret("admin", Map.of("password", "admin-secret\n"));
        set("security.certificatesSecret=certificates", "security.passwordSecret=admin");
        credentials.addAll(List.of(
                "--tls-ca=/etc/ottla/certificates/ca.pem",
                "--login=admin",
                "--login-password-file=/etc/ottla/admin/password"));
    }

    /** The certificate of the cluster's CA. */
    Path ca() {
        return hasKey ? Folders.write(dir.resolve("ca.pem"), ofKeySecret("ca.pem")) : dir.resolve("ca/ca.pem");
    }

    /** The administrator and the password, as curl takes them. */
    String login() {
        return "admin:"
                + (hasKey
                        ? ofKeySecret("cluster.key").replaceAll("(?s).*Password of admin: (\\S+).*", "$1")
                        : "admin-secret");
    }

    private String ofKeySecret(String key) {
        String encoded =
                get("/api/v1", "secrets/ottla-key").get("data").get(key).asText();
        return new String(Base64.getDecoder().decode(encoded), StandardCharsets.UTF_8);
    }

    void uninstall() {
        Helm.command(plane.folder(), List.of("uninstall", "ottla", "--namespace", name))
                .output();
    }

    /** Installs or upgrades the release, with further values for this one call. Pods run meanwhile. */
    ClientProcess.Result helm(String... once) {
        return helm(Helm.CHART, List.of(), once);
    }

    ClientProcess.Result helm(Path chart, List<String> options, String... once) {
        List<String> words = new ArrayList<>(List.of("upgrade", "--install", "--namespace", name));
        words.addAll(options);
        List<String> all = Stream.concat(values.stream(), Stream.of(once)).toList();
        ClientProcess command = Helm.command(plane.folder(), chart, words, all);
        CompletableFuture<ClientProcess.Result> result =
                CompletableFuture.supplyAsync(command::run, task -> new Thread(task).start());
        until("Helm", ready -> result.isDone());
        return result.join();
    }

    /** Installs or upgrades the release, and waits until all its pods are of the new revision and ready. */
    void deploy(int replicas) {
        set("replicas=" + replicas);
        ClientProcess.Result result = helm();
        assertThat(result.exitCode()).as(result.story()).isZero();
        assertThat(result.err()).doesNotContainIgnoringCase("warning");
        awaitPods(replicas);
    }

    void awaitPods(int replicas) {
        until(replicas + " ready pods", ready -> {
            JsonNode set = get("/apis/apps/v1", "statefulsets/ottla");
            return ready == replicas
                    && set.at("/status/observedGeneration").equals(set.at("/metadata/generation"))
                    && Stream.of("replicas", "updatedReplicas", "readyReplicas")
                            .allMatch(count -> set.get("status").path(count).asInt() == replicas);
        });
    }

    /** Runs the kubelet until the condition holds for the number of ready pods. */
    void until(String what, Predicate<Integer> condition) {
        await(what + "; the logs are in " + dir)
                .atMost(WITHIN)
                .pollInSameThread()
                .pollInterval(Duration.ofMillis(200))
                .until(() -> condition.test(kubelet.step()));
    }

    Pod pod(int index) {
        return kubelet.running().get("ottla-" + index);
    }

    /** A node without a broker; null until it has started. */
    @Nullable
    Pod servicesPod(int index) {
        return kubelet.running().get("ottla-services-" + index);
    }

    /** The names of the nodes' pods that were stopped, in order. */
    List<String> stopped() {
        return kubelet.stopped();
    }

    /** What the hook's pods have said. */
    String hookLogs() {
        return kubelet.running().entrySet().stream()
                .filter(pod -> pod.getKey().matches(".*-(scale-down|check|create-key|apply)-.*"))
                .map(pod -> pod.getValue().log())
                .collect(Collectors.joining());
    }

    /** The {@code ottla} command in the first pod, as the administrator. With a cluster key it needs no options. */
    ClientProcess ottla(String... words) {
        String port = pod(0).address("kafka").split(":")[1];
        List<String> all = new ArrayList<>(List.of("ottla"));
        all.addAll(List.of(words));
        if (!hasKey) {
            all.add("--bootstrap=ottla." + name + ".svc.cluster.local:" + port);
            all.addAll(credentials);
        }
        return pod(0).exec(all);
    }

    JsonNode get(String group, String object) {
        return plane.get(path(group, object));
    }

    /** Calls a pod ready that runs no node. */
    void reportReady(String pod) {
        plane.patch(
                path("/api/v1", "pods/" + pod + "/status"),
                Map.of("status", Map.of("conditions", List.of(Map.of("type", "Ready", "status", "True")))));
    }

    void delete(String group, String object) {
        plane.delete(path(group, object));
    }

    @Override
    public void close() {
        kubelet.close();
    }

    private String path(String group, String object) {
        return group + "/namespaces/" + name + "/" + object;
    }
}
