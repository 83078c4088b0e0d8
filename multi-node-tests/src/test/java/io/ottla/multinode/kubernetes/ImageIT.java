package io.ottla.multinode.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.multinode.harness.Folders;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The chart's pod runs in the built image, with the chart's own paths and as the image's user. */
@Tag("long")
@Tag("part:packaging")
class ImageIT {
    @Test
    void aSecuredNodeOfTheChartRunsFromTheImage() {
        // JUnit's own folders warn of each symbolic link that they delete, and an image has thousands.
        Path dir = Folders.fresh(Path.of(System.getProperty("java.io.tmpdir")), "ottla-image");
        Image image = new Image(dir);
        assertThat(image.config().get("User").asText()).isEqualTo("10001");
        assertThat(Json.texts(image.config().get("Entrypoint"))).containsExactly("/opt/ottla/entrypoint.sh");
        assertThat(image.command(List.of("/opt/ottla/entrypoint.sh"), Map.of(), Map.of())
                        .run()
                        .err())
                .contains("--secure FILE", "--insecure");

        try (ControlPlane plane = ControlPlane.start(dir);
                Namespace namespace = new Namespace(plane, "image", image)) {
            namespace.set("racks.from=nodeLabel");
            namespace.deploy(1);
            Pod pod = namespace.pod(0);

            // zstd unpacks a native library into the pod's temporary folder.
            namespace
                    .ottla("produce", "orders", "--compression", "zstd")
                    .input("tea\n")
                    .output();

            assertThat(namespace.ottla("tail", "orders").output()).isEqualTo("tea\n");
            assertThat(namespace.ottla("cluster", "describe").output()).contains("zone-a");
            assertThat(pod.exec(List.of("id", "-u")).output()).isEqualTo("10001\n");
            assertThat(pod.process()
                            .descendants()
                            .map(process -> process.info().commandLine().orElse("")))
                    .anyMatch(line -> line.contains("-XX:AOTCache=/opt/ottla/lib/"));
            pod.preStop().output();
            assertThat(pod.terminate()).as(pod::log).isZero();
        }
        Folders.delete(dir);
    }
}
