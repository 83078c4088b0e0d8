package io.ottla.multinode.kubernetes;

import com.fasterxml.jackson.databind.JsonNode;
import io.ottla.multinode.harness.Build;
import io.ottla.multinode.harness.ClientProcess;
import io.ottla.multinode.harness.Requirement;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The image of packaging/Dockerfile, built and run by buildah without a registry or a container engine. Its base is made from
 * Debian's packages, and the built jar stands in for its Maven stage. Needs root.
 */
final class Image implements Containers {
    private static final Duration WITHIN = Duration.ofMinutes(30);
    private static final String OWNER = "10001:10001";

    private final Path dir;
    private final String container;

    Image(Path dir) {
        Stream.of("mmdebstrap", "buildah").forEach(Requirement::program);
        Requirement.require(System.getProperty("user.name").equals("root"), "building the image needs root");
        this.dir = dir;
        makeBase();
        Path stage = dir.resolve("stage");
        ClientProcess.command(
                        Build.source("packaging/dist.sh").toString(),
                        stage.resolve("src/target").toString())
                .within(WITHIN)
                .output();
        buildah(
                        "build",
                        "--format=docker",
                        "--pull-never",
                        "--build-context=build=" + stage,
                        "--tag=ottla",
                        "--file=" + Build.source("packaging/Dockerfile"),
                        Build.source("").toString())
                .output();
        this.container = buildah("from", "--pull-never", "ottla").output().strip();
    }

    /** Its user, entry point, command and health check. */
    JsonNode config() {
        return Json.parse(buildah("inspect", "--type=image", "ottla").output()).at("/Docker/config");
    }

    @Override
    public String pathOf(String mountPath, Path folder) {
        return mountPath;
    }

    @Override
    public ClientProcess command(List<String> words, Map<String, String> environment, Map<String, Path> mounts) {
        List<String> all = new ArrayList<>(List.of("run", "--cap-drop=all"));
        environment.forEach((name, value) -> all.add("--env=" + name + "=" + value));
        mounts.forEach((path, folder) -> {
            // What fsGroup does.
            ClientProcess.command("chown", "-R", OWNER, folder.toString()).run();
            all.add("--volume=" + folder + ":" + path);
        });
        all.addAll(List.of(container, "--"));
        all.addAll(words);
        return buildah(all.toArray(String[]::new));
    }

    private void makeBase() {
        String archive = dir.resolve("base.tar").toString();
        ClientProcess.command("mmdebstrap", "--variant=apt", "--mode=root", "trixie", archive)
                .within(WITHIN)
                .output();
        String base = buildah("from", "scratch").output().strip();
        buildah("add", base, archive, "/").output();
        buildah("commit", "--rm", base, "localhost/debian:13-slim").output();
    }

    private ClientProcess buildah(String... words) {
        List<String> all = new ArrayList<>(List.of(
                "buildah", "--root=" + dir.resolve("root"), "--runroot=" + dir.resolve("run"), "--storage-driver=vfs"));
        all.addAll(List.of(words));
        return ClientProcess.command(all)
                .environment("BUILDAH_ISOLATION", "chroot")
                .within(WITHIN);
    }
}
