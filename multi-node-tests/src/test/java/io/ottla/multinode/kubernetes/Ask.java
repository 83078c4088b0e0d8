package io.ottla.multinode.kubernetes;

import com.fasterxml.jackson.databind.JsonNode;
import io.ottla.multinode.harness.ClientProcess;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Questions to the nodes of a namespace. */
final class Ask {
    private Ask() {}

    /** A node's setting, through its HTTP port. */
    static String setting(Namespace namespace, int id, String name) {
        String clusters = service(namespace, "ottla") + "/v3/clusters";
        String cluster = Json.parse(https(namespace, namespace.pod(id), clusters, "--user", namespace.login()))
                .at("/data/0/cluster_id")
                .asText();
        String setting = clusters + "/" + cluster + "/brokers/" + id + "/configs/" + name;
        return Json.parse(https(namespace, namespace.pod(id), setting, "--user", namespace.login()))
                .path("value")
                .asText();
    }

    /** The topics and the status code, through the brokers' service. */
    static String topics(Namespace namespace, String... options) {
        String[] all = Stream.concat(Stream.of(options), Stream.of("--write-out", "%{http_code}"))
                .toArray(String[]::new);
        return https(namespace, namespace.pod(0), service(namespace, "ottla") + "/topics", all);
    }

    static String service(Namespace namespace, String name) {
        return name + "." + namespace.folder().getFileName() + ".svc.cluster.local";
    }

    /** A pod's answer to a caller that checks the certificate against the host in {@code hostAndPath}. */
    static String https(Namespace namespace, Pod pod, String hostAndPath, String... options) {
        List<String> all = new ArrayList<>(List.of("curl", "-sS", "--noproxy", "*", "https://" + hostAndPath));
        all.addAll(List.of("--cacert", namespace.ca().toString(), "--connect-to", "::" + pod.address("http")));
        all.addAll(List.of(options));
        return ClientProcess.command(all).output();
    }

    static JsonNode describe(Namespace namespace) {
        return Json.parse(namespace.ottla("cluster", "describe", "--json").output());
    }

    /** Each broker as its id and its rack. */
    static List<String> racks(Namespace namespace) {
        return Json.elements(describe(namespace).get("brokers"))
                .map(broker -> broker.get("id") + " " + broker.path("rack").asText())
                .toList();
    }
}
