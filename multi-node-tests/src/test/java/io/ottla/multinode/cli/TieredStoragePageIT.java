package io.ottla.multinode.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.multinode.harness.Build;
import io.ottla.multinode.harness.ClientProcess;
import io.ottla.multinode.harness.FreePorts;
import io.ottla.multinode.harness.Requirement;
import io.ottla.multinode.harness.S3Server;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the commands of docs/tiered-storage.md, and expects the output that the page shows. */
@Tag("system")
@Tag("part:tier")
class TieredStoragePageIT {
    /** Gives each command its ports. A node runs in the background, and ends before the next starts. */
    private static final String OTTLA = """
            cd "$FOLDER"
            NODE=
            stop() { if [ -n "$NODE" ]; then kill "$NODE"; wait "$NODE" || true; fi; }
            trap stop EXIT
            ottla() {
              case $1 in
                dev)
                  stop
                  "$LAUNCHER" "$@" --kafka "$KAFKA" --http "$HTTP" --akka "$AKKA" > "$3.log" 2>&1 &
                  NODE=$!
                  until curl -sf --noproxy '*' "http://$HTTP/health/ready" > /dev/null; do kill -0 "$NODE"; sleep 0.1; done ;;
                tier) "$LAUNCHER" "$@" --url "http://$HTTP" ;;
                *) "$LAUNCHER" "$@" --bootstrap "$KAFKA" ;;
              esac
            }
            """;

    private static final String DIRECTORY =
            "--set remote.log.storage.system.enable=true --set ottla.tier.url=file://$PWD/store";

    @TempDir
    private Path folder;

    @Test
    @Tag("long")
    void doesWhatItSays() throws IOException {
        follow(page());
    }

    @Test
    void doesTheSameWithItsSettingsForS3() throws IOException {
        try (S3Server minio = new S3Server(S3Server.Program.MINIO, Files.createDirectory(folder.resolve("minio")))) {
            Map<String, String> server = minio.settings();
            String options = QueuesPageIT.blocks(page(), "properties")
                    .get(0)
                    .replace("s3://bucket", "s3://" + S3Server.BUCKET)
                    .replace("eu-central-1", "us-east-1")
                    .replace("ACCESS_KEY", server.get("ottla.tier.s3.access.key"))
                    .replace("SECRET_KEY", server.get("ottla.tier.s3.secret.key"))
                    .replace("https://minio.example.com:9000", server.get("ottla.tier.s3.endpoint"))
                    .lines()
                    .filter(line -> !line.startsWith("#"))
                    .collect(Collectors.joining(" --set ", "--set ", ""));

            follow(page().replace(DIRECTORY, options));

            assertThat(folder.resolve("store")).isEmptyDirectory();
        }
    }

    private static String page() throws IOException {
        return Files.readString(Build.source("docs/tiered-storage.md"));
    }

    private void follow(String page) {
        Requirement.program("curl");
        List<String> addresses = FreePorts.addresses(3);

        String output = ClientProcess.command(
                        "bash", "-euo", "pipefail", "-c", OTTLA + String.join("\n", QueuesPageIT.blocks(page, "sh")))
                .environment("FOLDER", folder.toString())
                .environment("KAFKA", addresses.get(0))
                .environment("HTTP", addresses.get(1))
                .environment("AKKA", addresses.get(2))
                .environment("LAUNCHER", Build.launcher().toString())
                .environment("OTTLA_BUILD", "off")
                .environment("OTTLA_JIT_OPTS", "-XX:TieredStopAtLevel=1")
                .environment(
                        "OTTLA_JAR", Build.source("server/target/ottla.jar").toString())
                .within(Duration.ofMinutes(3))
                .output();

        assertThat(QueuesPageIT.blocks(page, "text"))
                .hasSize(3)
                .allSatisfy(shown -> assertThat(withoutSizes(output)).contains(withoutSizes(shown)));
        assertThat(output).contains("bytes read");
    }

    /** The size in the store depends on how the producer has batched. */
    private static String withoutSizes(String text) {
        return text.replaceAll("\\d\\.\\d MiB", "MiB");
    }
}
