package io.ottla.multinode.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.ottla.multinode.harness.ClientProcess;
import io.ottla.multinode.harness.Folders;
import io.ottla.multinode.harness.Form;
import io.ottla.multinode.harness.NodeView;
import io.ottla.multinode.harness.Ottla;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** The real Helm installs the chart on a real API server, whose controllers make the pods. These run as real nodes. */
@Tag("faults")
@Tag("part:packaging")
class ChartIT {
    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private static Path dir;

    private static @Nullable ControlPlane plane;

    @BeforeAll
    static void startKubernetes() {
        plane = ControlPlane.start(dir);
    }

    @AfterAll
    static void stopKubernetes() {
        if (plane != null) {
            plane.close();
        }
    }

    @Test
    void theDefaultClusterIsClosedAndGrowsWithoutRestartsAndShrinksOnlyByAnEmptyNode() {
        try (Namespace namespace = namespace("usual")) {
            namespace.set("external.type=NodePort", "update.skipCheck=true");
            namespace.deploy(3);
            assertThat(namespace.pod(0).passes("startupProbe")).isTrue();
            assertThat(namespace.pod(0).passes("livenessProbe")).isTrue();
            assertGuardsItsPods(namespace);
            assertAdvertisesItsNodePort(namespace, 2);
            assertThat(namespace.pod(0).openPorts()).isEmpty();
            assertThat(namespace.ottla("connect", "list").run().exitCode())
                    .as("a command of the HTTP port")
                    .isZero();

            namespace.deploy(4);
            assertThat(namespace.stopped()).isEmpty();
            assertThat(Ask.racks(namespace)).containsExactly("0 zone-a", "1 zone-b", "2 zone-c", "3 zone-a");
            namespace.ottla("topic", "create", "orders", "--partitions", "8").output();
            namespace.ottla("produce", "orders").input("tea\n").output();

            assertThat(namespace.helm("replicas=3").err()).contains("pre-upgrade hooks failed");
            assertThat(namespace.hookLogs()).contains("broker 3 has", "ottla cluster decommission 3");
            assertThat(namespace
                            .get("/apis/apps/v1", "statefulsets/ottla")
                            .at("/spec/replicas")
                            .asInt())
                    .isEqualTo(4);

            namespace.ottla("cluster", "decommission", "3", "--yes").output();
            namespace.pod(3).preStop().output();
            namespace.deploy(3);

            assertThat(namespace.stopped()).containsExactly("ottla-3");
            assertThat(namespace.ottla("cluster", "decommission", "3").output()).contains("no longer part");
            assertThat(namespace.ottla("tail", "orders").output()).isEqualTo("tea\n");
            assertThat(namespace
                            .get("/api/v1", "persistentvolumeclaims/data-ottla-3")
                            .get("metadata")
                            .has("deletionTimestamp"))
                    .isFalse();
        }
    }

    @Test
    void anUpgradeStopsWhileItCouldTakeASecondPodDown() {
        try (Namespace namespace = namespace("unready")) {
            namespace.runOnlyHooks();
            namespace.setOpen(true);
            namespace.set("update.skipCheck=true");
            assertSucceeds(namespace.helm());
            awaitPendingPods(namespace);

            namespace.reportReady("ottla-0");
            assertSucceeds(namespace.helm());

            namespace.reportReady("ottla-2");
            assertThat(namespace.helm().err()).contains("ottla-1 is not ready", "could stop ottla-2");
            assertSucceeds(namespace.helm("update.whileUnready=true"));
        }
    }

    @Test
    void theKeyIsCreatedOnceAndOutlivesTheRelease() {
        try (Namespace namespace = namespace("key")) {
            namespace.runOnlyHooks();
            assertSucceeds(namespace.helm());
            JsonNode secret = namespace.get("/api/v1", "secrets/ottla-key");
            assertThat(Folders.read(namespace.ca())).contains("CERTIFICATE").doesNotContain("PRIVATE KEY", "Password");

            // The check hook reads the key.
            assertSucceeds(namespace.helm("settings.num.partitions=6"));
            assertThat(namespace.helm("security.insecure=true").err()).contains("cannot change security");
            assertThat(namespace.helm("security.keySecret=other").err()).contains("cannot change security");
            assertThat(namespace
                            .get("/apis/rbac.authorization.k8s.io/v1", "rolebindings")
                            .get("items"))
                    .isEmpty();
            namespace.uninstall();

            assertThat(namespace.get("/api/v1", "secrets/ottla-key")).isEqualTo(secret);
        }
    }

    @Test
    @Tag("long")
    void aRunningClusterGetsNoOtherKeyWhenItsSecretIsLost() {
        try (Namespace namespace = namespace("lost-key")) {
            namespace.runOnlyHooks();
            assertSucceeds(namespace.helm());
            namespace.delete("/api/v1", "secrets/ottla-key");

            assertThat(namespace.helm().err()).contains("ottla-create-key");

            assertThat(namespace.hookLogs()).contains("restore it from your copy");
            assertThat(namespace.get("/api/v1", "secrets").findValuesAsText("name"))
                    .doesNotContain("ottla-key");
        }
    }

    @Test
    void theReleasedChartIsUpgradedAndABadValueChangesNothing() {
        try (Namespace namespace = namespace("upgraded")) {
            namespace.runOnlyHooks();
            namespace.set("storage.size=1.5Ti", "storage.className=fast");
            assertSucceeds(namespace.helm(Helm.releasedChart(dir), List.of()));
            awaitPendingPods(namespace);
            JsonNode released = statefulSet(namespace);
            String releasedMap = "configmaps/"
                    + released.at("/spec/template/spec/volumes/0/configMap/name")
                            .asText();
            JsonNode maps = namespace.get("/api/v1", releasedMap);

            assertThat(namespace.helm(Helm.CHART, List.of("--reuse-values")).err())
                    .contains("security.insecure=true");
            assertThat(namespace.helm(chartThatSeesNoCluster(), List.of()).err())
                    .contains("pre-upgrade hooks failed");
            assertThat(namespace.hookLogs()).contains("security.insecure=true");
            assertThat(namespace.get("/api/v1", "secrets").findValuesAsText("name"))
                    .doesNotContain("ottla-key");

            namespace.setOpen(true);
            assertThat(namespace.helm("storage.size=2Ti").err()).contains("from 1536Gi to 2Ti", "Grow the volumes");
            assertThat(namespace.helm("storage.className=").err()).contains("cannot change storage.className");
            assertThat(namespace.helm("settings.num.partition=6").err()).contains("pre-upgrade hooks failed");
            assertThat(namespace.hookLogs()).contains("num.partition");
            assertThat(statefulSet(namespace).get("spec")).isEqualTo(released.get("spec"));

            // The API server refuses a change to an immutable field. The option leaves out the defaults of new values.
            assertSucceeds(namespace.helm(Helm.CHART, List.of("--reuse-values"), "settings.num.partitions=6"));

            JsonNode upgraded = statefulSet(namespace);
            assertThat(upgraded.at("/metadata/uid")).isEqualTo(released.at("/metadata/uid"));
            String map =
                    upgraded.at("/spec/template/spec/volumes/0/configMap/name").asText();
            assertThat(namespace.get("/api/v1", "configmaps/" + map).get("data").toString())
                    .contains("num.partitions=6");
            assertThat(namespace.get("/api/v1", releasedMap).get("data"))
                    .as("the files of the pods that are not updated yet")
                    .isEqualTo(maps.get("data"));

            orphanThePods(namespace);
            assertThat(namespace.helm("security.insecure=false").err()).contains("runs without a cluster key");
        }
    }

    @Test
    @Tag("long")
    void theUpdateStrategyChangesInBothDirections() {
        try (Namespace namespace = namespace("strategy")) {
            namespace.runOnlyHooks();
            assertSucceeds(namespace.helm(Helm.releasedChart(dir), List.of()));
            namespace.setOpen(true);
            namespace.set("update.skipCheck=true");
            awaitPendingPods(namespace);

            for (String strategy : List.of("OnDelete", "RollingUpdate", "OnDelete")) {
                assertSucceeds(namespace.helm("update.strategy=" + strategy));
                assertThat(statefulSet(namespace)
                                .at("/spec/updateStrategy/type")
                                .asText())
                        .isEqualTo(strategy);
            }
        }
    }

    @Test
    @Tag("long")
    void aStatefulSetWithLargerClaimsAdoptsThePods() {
        try (Namespace namespace = namespace("resized")) {
            namespace.runOnlyHooks();
            assertSucceeds(namespace.helm());
            awaitPendingPods(namespace);
            JsonNode pod = namespace.get("/api/v1", "pods/ottla-2").get("metadata");

            orphanThePods(namespace);
            assertSucceeds(namespace.helm("storage.size=50Gi"));
            namespace.until(
                    "the adoption",
                    ready ->
                            statefulSet(namespace).at("/status/updatedReplicas").asInt() == 3);

            assertThat(namespace.get("/api/v1", "pods/ottla-2").at("/metadata/uid"))
                    .isEqualTo(pod.get("uid"));
            assertThat(statefulSet(namespace).at("/spec/volumeClaimTemplates").toString())
                    .contains("50Gi");
        }
    }

    @Test
    @Tag("long")
    void aJobAppliesTheFilesAfterAnInstallationAndAnUpgrade() {
        try (Namespace namespace = namespace("apply")) {
            String files =
                    "users:\n  billing:\n    password: ${env:PASSWORD}\nsubjects:\n  orders-value:\n    schema: '\"long\"'\n"
                            + "topics:\n  orders:\n    settings:\n      retention.ms: ";
            Path file = Folders.write(dir.resolve("cluster.yaml"), files + "30d\n");
            List<String> options = List.of("--set-file", "apply.files.cluster\\.yaml=" + file);
            namespace.set(
                    "replicas=1",
                    "update.skipCheck=true",
                    "apply.env[0].name=PASSWORD",
                    "apply.env[0].value=a-password");

            assertSucceeds(namespace.helm(Helm.CHART, options));
            assertThat(namespace.ottla("export").output()).contains("billing:", "orders-value:", "retention.ms: 30d");

            Folders.write(file, files + "1d\n");
            assertSucceeds(namespace.helm(Helm.CHART, options, "apply.acceptLoss=true"));
            assertThat(namespace.ottla("export").output()).contains("retention.ms: 1d");
            assertThat(namespace.stopped()).isEmpty();
        }
    }

    @Test
    @Tag("long")
    void aNodeWithoutABrokerServesHttpAndReturnsOnAnEmptyFolder() {
        try (Namespace namespace = namespace("services")) {
            namespace.set(
                    "replicas=1", "services.replicas=1", "external.type=NodePort", "external.firstNodePort=31190");
            assertSucceeds(namespace.helm());
            namespace.until("both nodes", ready -> ready == 2);
            Pod first = namespace.servicesPod(0);

            assertSucceeds(namespace.helm("services.settings.ottla.connect.heap=256m"));
            namespace.until("the successor", ready -> ready == 2 && !Objects.equals(namespace.servicesPod(0), first));

            assertThat(namespace.stopped()).containsExactly("ottla-services-0");
            assertThat(Ask.racks(namespace)).hasSize(1);
            assertThat(namespace.ottla("cluster", "describe").output()).contains("1000", "registry");
            namespace.ottla("topic", "create", "orders").output();
            Pod pod = Objects.requireNonNull(namespace.servicesPod(0));
            // The PodMonitor calls it by the name of the brokers' service.
            for (String service : List.of("ottla-services", "ottla")) {
                String topics = Ask.service(namespace, service) + "/topics";
                await().untilAsserted(() -> assertThat(Ask.https(namespace, pod, topics, "--user", namespace.login()))
                        .contains("orders"));
            }
            assertThat(pod.openPorts()).isEmpty();
        }
    }

    @Test
    @Tag("long")
    void aSecuredClusterServesOutsidersWhoLogIn() {
        try (Namespace namespace = namespace("secured")) {
            int replicas = Form.of(2, 3);
            namespace.useCertificates();
            Path outsideCa = createOutsideCertificate(namespace);
            namespace.set(
                    "racks.from=nodeLabel",
                    "external.type=LoadBalancer",
                    "external.host=kafka-{id}.outside.test",
                    "external.tlsSecret=outside",
                    "external.annotations." + Kubelet.DNS_ANNOTATION + "=kafka-{id}.outside.test");
            namespace.deploy(replicas);
            assertThat(Ask.racks(namespace)).startsWith("0 zone-a", "1 zone-b");

            String bootstrap = "kafka-1.outside.test:"
                    + namespace.get("/api/v1", "services/ottla-external-1").at("/spec/ports/0/port");
            Path password = Folders.write(dir.resolve("password"), "admin-secret");
            Ottla.at(
                            bootstrap,
                            "produce",
                            "orders",
                            "--tls-ca=" + outsideCa,
                            "--login=admin",
                            "--login-password-file=" + password)
                    .environment(
                            "OTTLA_OPTS",
                            "-Djdk.net.hosts.file=" + namespace.folder().resolve("dns/hosts"))
                    .input("tea\n")
                    .output();
            assertThat(Ask.topics(namespace, "--user", "admin:admin-secret"))
                    .contains("orders")
                    .endsWith("200");
            assertThat(Ask.topics(namespace)).endsWith("401");
            assertThat(namespace.pod(0).openPorts()).isEmpty();
            namespace.pod(1).preStop().output();

            assertThat(namespace.helm("replicas=1").exitCode()).isNotZero();
            assertThat(namespace.hookLogs()).contains("broker 1 has");
            assertThat(namespace
                            .helm("security.passwordSecret=", "external.acceptUnauthenticated=true")
                            .err())
                    .contains("a rolling update cannot change security");
        }
    }

    @Test
    @Tag("long")
    void oneNodeGrowsToThreeAndTheFirstRejoinsFromAnEmptyDisk() {
        try (Namespace namespace = namespace("growing")) {
            namespace.setOpen(true);
            namespace.deploy(1);
            String cluster = Ask.describe(namespace).get("clusterId").asText();
            namespace.ottla("produce", "orders").input("tea\n").output();

            namespace.deploy(3);
            assertThat(namespace.stopped()).containsExactly("ottla-0");
            await().untilAsserted(() -> assertThat(NodeView.of(namespace.pod(1).address("kafka"))
                            .partitions()
                            .values())
                    .isNotEmpty()
                    .allMatch(replicas -> replicas.inSync().equals(Set.of(0, 1, 2))));
            await().until(() -> namespace.pod(0).preStop().run().exitCode() == 0);

            namespace.pod(0).close();
            Folders.delete(namespace.folder().resolve("data-ottla-0"));
            Pod lost = namespace.pod(0);
            namespace.delete("/api/v1", "pods/ottla-0?gracePeriodSeconds=0");
            namespace.until("the successor", ready -> ready == 3 && namespace.pod(0) != lost);

            assertThat(Ask.describe(namespace).get("clusterId").asText()).isEqualTo(cluster);
            assertThat(Ask.racks(namespace)).hasSize(3);
            assertThat(namespace.ottla("tail", "orders").output()).isEqualTo("tea\n");
        }
    }

    @Test
    @Tag("long")
    void aHeldPodRecoversTheClusterAfterTwoClaimsAreLost() {
        try (Namespace namespace = namespace("recovering")) {
            namespace.set("update.waitSeconds=1");
            namespace.deploy(3);
            namespace.ottla("produce", "orders").input("tea\n").output();
            await().until(() -> namespace.pod(2).preStop().run().exitCode() == 0);
            List<Pod> lost = List.of(namespace.pod(0), namespace.pod(1));
            lost.forEach(Pod::close);
            for (int id = 0; id < 2; id++) {
                Folders.delete(namespace.folder().resolve("data-ottla-" + id));
                namespace.delete("/api/v1", "pods/ottla-" + id + "?gracePeriodSeconds=0");
            }

            assertThat(namespace.helm("hold={kafka-2}").err()).contains("no pod of this release");
            assertSucceeds(namespace.helm("hold={ottla-2}"));
            assertThat(namespace.stopped()).isEmpty();
            replace(namespace, 2);
            await().until(() -> namespace.pod(2).log().contains("runs no node"));
            assertThat(namespace.pod(2).passes("livenessProbe")).isTrue();
            assertThat(namespace.pod(2).passes("readinessProbe")).isFalse();
            namespace
                    .pod(2)
                    .exec(List.of("ottla", "cluster", "recover", "--data", "/var/lib/ottla", "--execute"))
                    .output();
            assertSucceeds(namespace.helm());
            replace(namespace, 2);

            namespace.awaitPods(3);
            assertThat(namespace.ottla("tail", "orders").output()).isEqualTo("tea\n");
        }
    }

    private static void replace(Namespace namespace, int id) {
        Pod old = namespace.pod(id);
        namespace.delete("/api/v1", "pods/ottla-" + id);
        namespace.until("the successor", ready -> namespace.pod(id) != null && namespace.pod(id) != old);
    }

    @Test
    @Tag("long")
    void changedSettingsRestartOnePodAtATimeAndPreStopNamesWhatItWaitedFor() {
        try (Namespace namespace = namespace("rolling")) {
            namespace.set("update.waitSeconds=20");
            namespace.deploy(3);
            namespace.ottla("produce", "orders").input("tea\n").output();

            namespace.set("settings.num.partitions=5");
            assertThat(namespace.helm().exitCode()).isZero();
            namespace.until("the last restart", ready -> {
                assertThat(namespace
                                .get("/apis/apps/v1", "statefulsets/ottla")
                                .at("/status/readyReplicas")
                                .asInt())
                        .isGreaterThanOrEqualTo(2);
                return ready == 3 && namespace.stopped().size() == 3;
            });

            assertThat(namespace.stopped()).containsExactly("ottla-2", "ottla-1", "ottla-0");
            assertThat(Ask.setting(namespace, 0, "num.partitions")).isEqualTo("5");
            assertThat(namespace.ottla("tail", "orders").output()).isEqualTo("tea\n");

            assertThat(namespace.pod(2).terminate()).isZero();
            ClientProcess.Result preStop = namespace.pod(0).preStop().run();
            assertThat(preStop.exitCode()).isNotZero();
            assertThat(preStop.err()).contains("too few in-sync replicas");
        }
    }

    @Test
    @Tag("long")
    void aRunningClusterIsSecuredByAFullStop() {
        try (Namespace namespace = namespace("securing")) {
            namespace.setOpen(true);
            namespace.set("update.waitSeconds=20");
            namespace.deploy(3);
            namespace.ottla("produce", "orders").input("tea\n").output();
            assertThat(namespace.pod(0).openPorts()).hasSize(3);

            namespace.setOpen(false);
            namespace.delete("/apis/apps/v1", "statefulsets/ottla");
            namespace.until("the stop", ready -> namespace.stopped().size() == 3);
            namespace.deploy(3);

            assertThat(namespace.ottla("tail", "orders").output()).isEqualTo("tea\n");
            assertThat(Ask.topics(namespace)).endsWith("401");
        }
    }

    private static Namespace namespace(String name) {
        return new Namespace(Objects.requireNonNull(plane), name, Containers.WITHOUT_IMAGE);
    }

    /** The chart as Argo CD renders it. */
    private static Path chartThatSeesNoCluster() {
        Path copy = dir.resolve("blind");
        ClientProcess.command("cp", "-RP", Helm.CHART.toString(), copy.toString())
                .output();
        for (Path file : Folders.files(copy.resolve("templates"))) {
            Folders.write(file, Folders.read(file).replace("lookup \"", "pick (dict) \""));
        }
        return copy;
    }

    private static void awaitPendingPods(Namespace namespace) {
        namespace.until(
                "the pods",
                ready -> namespace.get("/api/v1", "pods").get("items").size() == 3);
    }

    private static void orphanThePods(Namespace namespace) {
        namespace.delete("/apis/apps/v1", "statefulsets/ottla?propagationPolicy=Orphan");
        namespace.until(
                "the deletion",
                ready -> namespace
                        .get("/apis/apps/v1", "statefulsets")
                        .get("items")
                        .isEmpty());
    }

    private static JsonNode statefulSet(Namespace namespace) {
        return namespace.get("/apis/apps/v1", "statefulsets/ottla");
    }

    private static void assertSucceeds(ClientProcess.Result result) {
        assertThat(result.exitCode()).as(result.story()).isZero();
    }

    private static void assertGuardsItsPods(Namespace namespace) {
        namespace.until(
                "the budget",
                ready -> namespace
                                .get("/apis/policy/v1", "poddisruptionbudgets/ottla")
                                .at("/status/disruptionsAllowed")
                                .asInt()
                        == 1);
        JsonNode pod = namespace.pod(0).object();
        assertThat(pod.at("/spec/volumes").findValues("serviceAccountToken")).isEmpty();
        assertThat(pod.at("/spec/containers/0/securityContext/readOnlyRootFilesystem")
                        .asBoolean())
                .isTrue();
        assertThat(pod.at("/spec/topologySpreadConstraints").findValues("matchLabels"))
                .hasSize(2)
                .allMatch(selector -> Json.selects(selector, pod));

        JsonNode policy = namespace
                .get("/apis/networking.k8s.io/v1", "networkpolicies/ottla")
                .get("spec");
        assertThat(policy.findValues("matchLabels")).hasSize(2).allMatch(selector -> Json.selects(selector, pod));
        assertThat(Json.elements(policy.get("ingress")).filter(rule -> !rule.has("from")))
                .allMatch(rule -> rule.has("ports"))
                .flatMap(rule -> rule.findValuesAsText("port"))
                .containsExactlyInAnyOrderElementsOf(Stream.of("kafka", "http", "external")
                        .map(port -> namespace.pod(0).address(port).split(":")[1])
                        .toList());
    }

    private static void assertAdvertisesItsNodePort(Namespace namespace, int id) {
        JsonNode service =
                namespace.get("/api/v1", "services/ottla-external-" + id).get("spec");
        assertThat(IntStream.range(0, 3)
                        .filter(other -> Json.selects(
                                service.get("selector"), namespace.pod(other).object())))
                .containsExactly(id);
        assertThat(Ask.setting(namespace, id, "advertised.listeners"))
                .endsWith(",EXTERNAL://" + Pod.MACHINE_IP + ":" + service.at("/ports/0/nodePort"));
        assertThat(Ask.https(
                        namespace, namespace.pod(id), Pod.MACHINE_IP + "/v3/clusters", "--user", namespace.login()))
                .as("the answer to a caller that expects the outside address in the certificate")
                .contains("cluster_id");
    }

    /** A Secret of the type that certificate managers make, from a CA of its own. Returns that CA's certificate. */
    private static Path createOutsideCertificate(Namespace namespace) {
        Path ca = dir.resolve("outside-ca");
        Ottla.run("cluster", "certificates", "--dir", ca.toString(), "outside,*.outside.test")
                .output();
        String[] blocks = Folders.read(ca.resolve("outside/node.pem")).split("(?=-----BEGIN CERTIFICATE)", 2);
        namespace.createSecret("outside", Map.of("tls.key", blocks[0], "tls.crt", blocks[1]));
        return ca.resolve("ca.pem");
    }
}
