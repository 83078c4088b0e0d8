package io.ottla.multinode.harness;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** A real S3 server on loopback, with one bucket. A test is skipped if the program is missing. */
public final class S3Server implements AutoCloseable {
    /** The programs. */
    public enum Program {
        MINIO,
        /** {@code rclone serve s3}, which checks less than other servers. */
        RCLONE
    }

    /** The bucket that exists. */
    public static final String BUCKET = "tier";

    /** The one KMS key that MinIO has. */
    public static final String KMS_KEY = "tier-key";

    private static final String ACCESS_KEY = "ottla";
    private static final String SECRET_KEY = "ottla-secret";

    private final Program program;
    private final Path folder;
    private final String address;
    private Process process;

    /** Starts a server that keeps its objects and its log in this folder. */
    public S3Server(Program program, Path folder) throws IOException {
        this(program, folder, FreePorts.addresses(1).get(0));
    }

    /** The same at this host and port. */
    public S3Server(Program program, Path folder, String address) throws IOException {
        this.address = address;
        this.program = program;
        this.folder = folder;
        // Both programs take each folder in their data for a bucket.
        Files.createDirectories(folder.resolve("data").resolve(BUCKET));
        start();
    }

    /** The {@code ottla.tier.*} settings of a node that uses this server. The caller may change the map. */
    public Map<String, String> settings() {
        return new TreeMap<>(Map.of(
                "ottla.tier.url",
                "s3://" + BUCKET + "/tests/ottla",
                "ottla.tier.s3.endpoint",
                "http://" + address,
                "ottla.tier.s3.credentials",
                "static",
                "ottla.tier.s3.access.key",
                ACCESS_KEY,
                "ottla.tier.s3.secret.key",
                SECRET_KEY));
    }

    /** Starts again after {@link #stop}, with the same port and objects. */
    public void start() throws IOException {
        Path log = folder.resolve("server.log");
        ProcessBuilder builder = new ProcessBuilder(command())
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile()));
        builder.environment().clear();
        builder.environment()
                .putAll(Map.of(
                        "HOME", folder.toString(),
                        "MINIO_ROOT_USER", ACCESS_KEY,
                        "MINIO_ROOT_PASSWORD", SECRET_KEY,
                        "MINIO_SITE_REGION", "us-east-1",
                        "MINIO_KMS_SECRET_KEY", KMS_KEY + ":" + "A".repeat(43) + "=",
                        "MINIO_UPDATE", "off",
                        "MINIO_BROWSER", "off",
                        "MINIO_CALLHOME_ENABLE", "off",
                        // Without this MinIO reserves gigabytes of buffers.
                        "MINIO_CI_CD", "on"));
        process = Children.register(builder.start());
        await(program + " on " + address).atMost(Duration.ofMinutes(1)).until(() -> !process.isAlive() || isReady());
        assertThat(process.isAlive())
                .as("%s runs: %s", program, Folders.read(log))
                .isTrue();
    }

    /** Halts the server. Its sockets stay open, and nobody answers. */
    public void pause() {
        signal("STOP");
    }

    /** Ends a {@link #pause}. */
    public void resume() {
        signal("CONT");
    }

    /** Kills the server. */
    public void stop() {
        process.destroyForcibly().onExit().join();
    }

    @Override
    public void close() {
        stop();
    }

    private List<String> command() {
        String data = folder.resolve("data").toString();
        return switch (program) {
            case MINIO ->
                List.of(
                        Requirement.program("minio").toString(),
                        "server",
                        data,
                        "--address",
                        address,
                        "--certs-dir",
                        folder + "/certs");
            case RCLONE ->
                List.of(
                        Requirement.program("rclone").toString(),
                        "serve",
                        "s3",
                        data,
                        "--addr",
                        address,
                        "--auth-key",
                        ACCESS_KEY + "," + SECRET_KEY,
                        "--config",
                        "/dev/null");
        };
    }

    /** MinIO answers 503 while it starts. Later it refuses this request, which has no signature. */
    private boolean isReady() {
        try {
            HttpURLConnection connection = (HttpURLConnection)
                    URI.create("http://" + address + "/" + BUCKET).toURL().openConnection(Proxy.NO_PROXY);
            connection.setReadTimeout(10_000);
            int status = connection.getResponseCode();
            connection.disconnect();
            return status < 500;
        } catch (IOException notYet) {
            return false;
        }
    }

    private void signal(String name) {
        ClientProcess.command("kill", "-" + name, String.valueOf(process.pid())).output();
    }
}
