package io.ottla.multinode.kubernetes;

import com.fasterxml.jackson.databind.JsonNode;
import io.ottla.multinode.harness.ClientProcess;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Questions to the nodes of a namespace. */
final class Ask {
    private Ask() {}

    /** A node's setting, through its plain HTTP port. */
    static String setting(Namespace namespace, int id, String name) {
        String clusters = "http://" + namespace.pod(id).address("http") + "/v3/clusters";
        String cluster =
                Json.parse(curl(clusters).output()).at("/data/0/cluster_id").asText();
        return Json.parse(curl(clusters + "/" + cluster + "/brokers/" + id + "/configs/" + name)
                        .output())
                .path("value")
                .asText();
    }

    /** The topics and the status code, from a caller that checks the certificate against the service's name. */
    static String https(Namespace namespace, String... options) {
        String[] address = namespace.pod(0).address("http").split(":");
        String service = "ottla." + namespace.folder().getFileName() + ".svc.cluster.local:" + address[1];
        List<String> all = new ArrayList<>(List.of(options));
        all.addAll(List.of(
                "--cacert",
                namespace.folder().resolve("ca/ca.pem").toString(),
                "--resolve",
                service + ":" + address[0]));
        all.addAll(List.of("--write-out", "%{http_code}", "https://" + service + "/topics"));
        return curl(all.toArray(String[]::new)).output();
    }

    private static ClientProcess curl(String... words) {
        return ClientProcess.command(Stream.concat(Stream.of("curl", "-sS", "--noproxy", "*"), Stream.of(words))
                .toList());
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
