package io.ottla.multinode.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.ottla.multinode.harness.Folders;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;

/** Does for the pods of one namespace what a scheduler, a kubelet and the DNS do. It acts only in {@link #step}. */
final class Kubelet implements AutoCloseable {
    /** A load balancer with this annotation gets its value as a name. */
    static final String DNS_ANNOTATION = "dns";

    private static final AtomicInteger ADDRESSES = new AtomicInteger(1);

    private final Pod.Surroundings around;
    private final ControlPlane plane;
    private final String namespace;
    private final String api;
    private final Map<String, Pod> running = new TreeMap<>();
    private final List<String> stopped = new ArrayList<>();

    private boolean startsNodes = true;

    Kubelet(Pod.Surroundings around, String namespace) {
        this.around = around;
        this.plane = around.plane();
        this.namespace = namespace;
        this.api = "/api/v1/namespaces/" + namespace;
        publishNames();
    }

    /** The pods that it has started and not stopped, by name. */
    Map<String, Pod> running() {
        return running;
    }

    /** The names of the nodes' pods that it has stopped, in order. */
    List<String> stopped() {
        return stopped;
    }

    /** From now on the pods of nodes stay pending. */
    void runOnlyHooks() {
        startsNodes = false;
    }

    /** Starts, probes and stops pods. Returns the number of ready ones. */
    int step() {
        int ready = 0;
        for (JsonNode object : plane.get(api + "/pods").get("items")) {
            String name = Json.name(object);
            Pod pod = running.get(name);
            if (pod != null && !pod.object().at("/metadata/uid").equals(object.at("/metadata/uid"))) {
                // The pod was deleted by force, and this is its successor.
                running.remove(name).close();
            } else if (object.at("/metadata").has("deletionTimestamp")) {
                stop(name);
            } else if (pod == null) {
                if (startsNodes || isJob(object)) {
                    start(name);
                }
            } else if (isJob(pod)) {
                reportEnd(object, pod);
            } else if (reportReadiness(object, pod)) {
                ready++;
            }
        }
        return ready;
    }

    @Override
    public void close() {
        running.values().forEach(Pod::close);
    }

    private static boolean isJob(Pod pod) {
        return isJob(pod.object());
    }

    private static boolean isJob(JsonNode pod) {
        return pod.at("/spec/restartPolicy").asText().equals("Never");
    }

    /** Each pod gets an address that none had before. */
    private void start(String name) {
        String path = api + "/pods/" + name;
        int index = plane.get(path)
                .at("/metadata/labels")
                .path("apps.kubernetes.io/pod-index")
                .asInt();
        plane.post(
                path + "/binding",
                Map.of(
                        "metadata",
                        Map.of("name", name),
                        "target",
                        Map.of("kind", "Node", "name", "machine-" + index % ControlPlane.ZONES.size())));
        running.put(name, new Pod(plane.get(path), "127.77.1." + ADDRESSES.getAndIncrement(), around));
        publishNames();
    }

    private void stop(String name) {
        Pod pod = running.get(name);
        if (pod != null && !isJob(pod)) {
            pod.preStop().run();
            assertThat(pod.terminate()).as(pod::log).isZero();
            stopped.add(name);
        }
        running.remove(name);
        publishNames();
        if (pod == null || !isJob(pod)) {
            plane.delete(api + "/pods/" + name + "?gracePeriodSeconds=0");
        }
    }

    private void reportEnd(JsonNode object, Pod pod) {
        if (!pod.process().isAlive() && object.at("/status/phase").asText().equals("Pending")) {
            report(object, Map.of("phase", pod.process().exitValue() == 0 ? "Succeeded" : "Failed"));
        }
    }

    private boolean reportReadiness(JsonNode object, Pod pod) {
        assertThat(pod.process().isAlive()).as(pod::log).isTrue();
        boolean ready = pod.passes("readinessProbe");
        String status = ready ? "True" : "False";
        if (!object.at("/status/conditions/0/type").asText().equals("Ready")
                || !object.at("/status/conditions/0/status").asText().equals(status)) {
            Map<String, String> condition = Map.of(
                    "type",
                    "Ready",
                    "status",
                    status,
                    "lastTransitionTime",
                    Instant.now().toString());
            report(object, Map.of("phase", "Running", "conditions", List.of(condition)));
        }
        return ready;
    }

    private void report(JsonNode object, Map<String, Object> status) {
        plane.patch(api + "/pods/" + Json.name(object) + "/status", Map.of("status", status));
    }

    private void publishNames() {
        List<String> lines = new ArrayList<>(List.of("127.0.0.1 localhost"));
        for (JsonNode service : plane.get(api + "/services").get("items")) {
            for (Pod pod : running.values()) {
                if (Json.selects(service.at("/spec/selector"), pod.object())) {
                    namesOf(service, pod.object()).forEach(name -> lines.add(pod.ip() + " " + name));
                }
            }
        }
        Folders.write(around.hosts(), String.join("\n", lines) + "\n");
    }

    /** No pod is ready when it starts, so it has a name of its own only if its service publishes such pods. */
    private Stream<String> namesOf(JsonNode service, JsonNode pod) {
        String domain = Json.name(service) + "." + namespace + ".svc.cluster.local";
        boolean early = service.at("/spec/publishNotReadyAddresses").asBoolean();
        if (service.at("/spec/clusterIP").asText().equals("None")) {
            boolean named = early && pod.at("/spec/subdomain").asText().equals(Json.name(service));
            return named ? Stream.of(pod.at("/spec/hostname").asText() + "." + domain) : Stream.empty();
        }
        return Stream.of(
                        domain,
                        service.at("/metadata/annotations").path(DNS_ANNOTATION).asText(domain))
                .distinct();
    }
}
