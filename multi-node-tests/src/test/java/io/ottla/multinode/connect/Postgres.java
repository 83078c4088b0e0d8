package io.ottla.multinode.connect;

import io.ottla.multinode.harness.ClientProcess;
import io.ottla.multinode.harness.Folders;
import io.ottla.multinode.harness.FreePorts;
import io.ottla.multinode.harness.Requirement;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** A PostgreSQL server on loopback, in a temporary folder. User, password and database are {@code shop}. */
final class Postgres implements AutoCloseable {
    private static final boolean ROOT = "root".equals(System.getProperty("user.name"));

    private final Path bin = programs();
    private final int port = FreePorts.inARow(1);
    private final Path dir = Folders.fresh(Path.of(System.getProperty("java.io.tmpdir")), "ottla-postgres");
    private final Thread cleanUp = new Thread(this::remove, "remove-postgres");

    void create() throws IOException {
        Runtime.getRuntime().addShutdownHook(cleanUp);
        Path password = Files.writeString(dir.resolve("password"), "shop");
        if (ROOT) {
            ClientProcess.command("chown", "-R", "postgres", dir.toString()).output();
        }
        program(
                        "initdb",
                        "--no-sync",
                        "--no-locale",
                        "-E",
                        "UTF8",
                        "-U",
                        "shop",
                        "-A",
                        "scram-sha-256",
                        "--pwfile=" + password)
                .output();
        start();
        program("createdb", "shop").output();
    }

    int port() {
        return port;
    }

    void start() {
        program(
                        "pg_ctl",
                        "start",
                        "-w",
                        "-l",
                        dir + "/log",
                        "-o",
                        "-h 127.0.0.1 -k " + dir + " -c wal_level=logical -c max_prepared_transactions=1 -c fsync=off")
                .output();
    }

    /** Aborts all its processes without a checkpoint, so the next start runs crash recovery. */
    void crash() {
        abort().output();
    }

    String sql(String statements) {
        return program("psql", "-XAt", "-c", statements).output();
    }

    @Override
    public void close() {
        Runtime.getRuntime().removeShutdownHook(cleanUp);
        remove();
    }

    private void remove() {
        abort().run();
        Folders.delete(dir);
    }

    private ClientProcess abort() {
        return program("pg_ctl", "stop", "-m", "immediate");
    }

    private ClientProcess program(String name, String... arguments) {
        List<String> words = new ArrayList<>();
        if (ROOT) {
            words.addAll(List.of("setpriv", "--reuid=postgres", "--regid=postgres", "--init-groups"));
        }
        // An empty environment keeps the caller's variables from selecting another server.
        words.addAll(List.of(
                "env",
                "-i",
                "-C",
                dir.toString(),
                "PGDATA=" + dir + "/data",
                "PGHOST=127.0.0.1",
                "PGPORT=" + port,
                "PGUSER=shop",
                "PGPASSWORD=shop",
                bin.resolve(name).toString()));
        words.addAll(List.of(arguments));
        return ClientProcess.command(words.toArray(String[]::new));
    }

    private static Path programs() {
        Path versions = Path.of("/usr/lib/postgresql");
        List<Path> found = Files.isDirectory(versions) ? Folders.find(versions, "bin", "initdb") : List.of();
        Requirement.require(!found.isEmpty(), "PostgreSQL is missing: apt-get install postgresql");
        return found.get(found.size() - 1).resolveSibling(".");
    }
}
