package io.ottla.multinode.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.multinode.harness.Build;
import io.ottla.multinode.harness.ClientProcess;
import io.ottla.multinode.harness.FreePorts;
import io.ottla.multinode.harness.Requirement;
import io.ottla.multinode.harness.S3Server;
import java.io.IOException;
import java.io.StringReader;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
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
            started() { :; }
            ottla() {
              case $1 in
                dev)
                  stop
                  "$LAUNCHER" "$@" --kafka "$KAFKA" --http "$HTTP" --akka "$AKKA" > "$3.log" 2>&1 &
                  NODE=$!
                  until curl -sf --noproxy '*' "http://$HTTP/health/ready" > /dev/null; do kill -0 "$NODE"; sleep 0.1; done
                  started ;;
                tier) "$LAUNCHER" "$@" --url "http://$HTTP" ;;
                *) "$LAUNCHER" "$@" --bootstrap "$KAFKA" ;;
              esac
            }
            """;

    /** The first node starts with a key that the server does not know, and gets the right one while it runs. */
    private static final String REPLACE_THE_KEY = """
            status() { until curl -sf --noproxy '*' "http://$HTTP/tier/status" | grep -E "$1" > /dev/null; do sleep 0.1; done; }
            started() {
              if [ -f new-keys ]; then
                status 'does not know the access key'
                mv new-keys keys
                status '"found_store" ?: ?true'
              fi
            }
            """;

    private static final String DIRECTORY =
            "--set remote.log.storage.system.enable=true --set ottla.tier.url=file://$PWD/store";

    /** Only objects with so many bytes of records get the storage class. */
    private static final long CLASS_BYTES = 128 << 10;
    /** The most that MinIO's headers and its encryption add to an object of that size. */
    private static final long HEADER_BYTES = 8 << 10;

    /** MinIO has no other class beside STANDARD. */
    private static final String MINIO_CLASS = "REDUCED_REDUNDANCY";

    @TempDir
    private Path folder;

    @Test
    @Tag("long")
    void doesWhatItSays() throws IOException {
        follow("", page());
    }

    @Test
    void doesTheSameWithItsSettingsForS3() throws IOException {
        try (S3Server minio = new S3Server(S3Server.Program.MINIO, Files.createDirectory(folder.resolve("minio")))) {
            Map<String, String> server = minio.settings();
            String page = page();
            String section = page.substring(page.indexOf("\n## S3"), page.indexOf("\n## Who may read"));
            Properties settings = new Properties();
            settings.load(new StringReader(String.join("", QueuesPageIT.blocks(section, "properties"))
                    .replace("s3://bucket", "s3://" + S3Server.BUCKET)
                    .replace("eu-central-1", "us-east-1")
                    .replace("https://minio.example.com:9000", server.get("ottla.tier.s3.endpoint"))
                    .replace("/etc/ottla/s3-keys", folder.resolve("keys").toString())
                    .replace("KMS_KEY_ID", S3Server.KMS_KEY)
                    .replace("STANDARD_IA", MINIO_CLASS)));
            String options = settings.stringPropertyNames().stream()
                    .map(name -> "--set '" + name + "=" + settings.getProperty(name) + "'")
                    .collect(Collectors.joining(" "));
            String keys = Pattern.compile("`(\\w+=[A-Z]+_KEY)`")
                    .matcher(section)
                    .results()
                    .map(line -> line.group(1))
                    .collect(Collectors.joining("\n"));
            Files.writeString(folder.resolve("keys"), keys);
            Files.writeString(
                    folder.resolve("new-keys"),
                    keys.replace("ACCESS_KEY", server.get("ottla.tier.s3.access.key"))
                            .replace("SECRET_KEY", server.get("ottla.tier.s3.secret.key")));

            follow(REPLACE_THE_KEY, page.replace(DIRECTORY, options));

            assertThat(folder.resolve("store")).isEmptyDirectory();
            assertEncryptedWithClass(folder.resolve("minio/data").resolve(S3Server.BUCKET));
        }
    }

    /** MinIO keeps the headers of each object in a file xl.meta. */
    private static void assertEncryptedWithClass(Path bucket) throws IOException {
        try (Stream<Path> files = Files.walk(bucket)) {
            List<Path> objects = files.filter(file -> file.endsWith("xl.meta")).toList();
            assertThat(objects).anyMatch(file -> isPiece(file) && bytesOnDisk(file) > CLASS_BYTES + HEADER_BYTES);
            for (Path object : objects) {
                String headers = Files.readString(object, StandardCharsets.ISO_8859_1);
                assertThat(headers.contains("Encryption-Kms-Sealed-Key"))
                        .as("%s is encrypted", object)
                        .isTrue();
                long bytes = isPiece(object) ? bytesOnDisk(object) : 0;
                if (bytes < CLASS_BYTES || bytes > CLASS_BYTES + HEADER_BYTES) {
                    assertThat(headers.contains(MINIO_CLASS))
                            .as("%s with %d bytes of records has the class", object, bytes)
                            .isEqualTo(bytes > CLASS_BYTES);
                }
            }
        }
    }

    private static boolean isPiece(Path headers) {
        return headers.getParent().toString().endsWith(".log");
    }

    private static long bytesOnDisk(Path headers) {
        try (Stream<Path> files = Files.walk(headers.getParent())) {
            return files.filter(Files::isRegularFile)
                    .mapToLong(file -> file.toFile().length())
                    .sum();
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }

    private static String page() throws IOException {
        return Files.readString(Build.source("docs/tiered-storage.md"));
    }

    private void follow(String functions, String page) {
        Requirement.program("curl");
        List<String> addresses = FreePorts.addresses(3);

        String output = ClientProcess.command(
                        "bash",
                        "-euo",
                        "pipefail",
                        "-c",
                        OTTLA + functions + String.join("\n", QueuesPageIT.blocks(page, "sh")))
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
