package io.ottla.multinode.kubernetes;

import com.fasterxml.jackson.databind.JsonNode;
import io.ottla.multinode.harness.Folders;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Base64;
import java.util.HashMap;
import java.util.Map;
import java.util.function.UnaryOperator;

/** The volumes of one pod as folders, filled from the API server. */
final class Volumes {
    private final ControlPlane plane;
    private final JsonNode pod;
    private final Path namespaceDir;
    private final String api;

    Volumes(ControlPlane plane, JsonNode pod, Path namespaceDir) {
        this.plane = plane;
        this.pod = pod;
        this.namespaceDir = namespaceDir;
        this.api = "/api/v1/namespaces/" + pod.at("/metadata/namespace").asText();
    }

    /** The folders of a container by their mount paths. */
    Map<String, Path> of(JsonNode container) {
        Map<String, Path> mounts = new HashMap<>();
        for (JsonNode mount : container.path("volumeMounts")) {
            JsonNode volume = Json.elements(pod.at("/spec/volumes"))
                    .filter(candidate -> candidate.get("name").equals(mount.get("name")))
                    .findFirst()
                    .orElseThrow();
            mounts.put(mount.get("mountPath").asText(), folder(volume));
        }
        return mounts;
    }

    /** Writes the files. Those of ConfigMaps pass through the function. */
    void fill(UnaryOperator<String> localise) {
        for (JsonNode volume : pod.at("/spec/volumes")) {
            Path folder = folder(volume);
            // A new disk with ext4 is not empty.
            Folders.make(volume.has("persistentVolumeClaim") ? folder.resolve("lost+found") : folder);
            fill(folder, volume, localise);
            volume.at("/projected/sources").forEach(source -> fill(folder, source, localise));
        }
    }

    private void fill(Path folder, JsonNode source, UnaryOperator<String> localise) {
        if (source.has("configMap")) {
            JsonNode map = plane.get(
                    api + "/configmaps/" + source.at("/configMap/name").asText());
            write(folder, map, source.at("/configMap/items"), localise);
        } else if (source.has("secret")) {
            JsonNode secret = plane.get(
                    api + "/secrets/" + source.at("/secret/secretName").asText());
            write(
                    folder,
                    secret,
                    source.at("/secret/items"),
                    text -> new String(Base64.getDecoder().decode(text), StandardCharsets.UTF_8));
        } else if (source.has("serviceAccountToken")) {
            String account = api + "/serviceaccounts/"
                    + pod.at("/spec/serviceAccountName").asText();
            String token = plane.post(account + "/token", Map.of("spec", Map.of()))
                    .at("/status/token")
                    .asText();
            Folders.write(folder.resolve(source.at("/serviceAccountToken/path").asText()), token);
        }
    }

    private static void write(Path folder, JsonNode object, JsonNode items, UnaryOperator<String> content) {
        JsonNode data = object.get("data");
        Map<String, String> files = new HashMap<>();
        items.forEach(
                item -> files.put(item.get("key").asText(), item.get("path").asText()));
        if (files.isEmpty()) {
            data.fieldNames().forEachRemaining(key -> files.put(key, key));
        }
        files.forEach((key, file) -> Folders.write(
                folder.resolve(file), content.apply(data.required(key).asText())));
    }

    /** A claim outlives its pod. */
    private Path folder(JsonNode volume) {
        return volume.has("persistentVolumeClaim")
                ? namespaceDir.resolve(
                        volume.at("/persistentVolumeClaim/claimName").asText())
                : namespaceDir
                        .resolve(pod.at("/metadata/uid").asText())
                        .resolve(volume.get("name").asText());
    }
}
