package io.ottla.server;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** A copy of the launcher in a folder, with an environment of its own and a stand-in for Java. */
final class LauncherSandbox {
    /** Prints its pid, locale and arguments, and writes the class data archive if it is asked to. */
    private static final String JAVA = """
            printf '%s\\n' "pid $$" "charset $(locale charmap)" "$@"
            [[ $1 != -XX:AOTCacheOutput=* ]] || echo "archive$NOTIFY_SOCKET" >"${1#*=}"
            """;

    final Map<String, String> environment = new HashMap<>();
    private final Path dir;
    private final String launcher;

    record Result(int exitCode, List<String> out, String err) {}

    LauncherSandbox(Path dir, String launcher) throws IOException {
        this.dir = dir;
        this.launcher = launcher;
        script(launcher, Files.readString(Path.of("..", "ottla")));
        installJava("25.0.3");
        environment.put("PATH", dir.resolve("tools") + ":" + System.getenv("PATH"));
        environment.put("JAVA_HOME", dir.resolve("jdk").toString());
        environment.put("OTTLA_CGROUP_ROOT", dir.resolve("cgroup").toString());
        environment.put("OTTLA_ARCHIVE", "off");
    }

    void installJava(String version) throws IOException {
        script("jdk/bin/java", JAVA);
        write("jdk/release", "JAVA_VERSION=\"" + version + "\"\n");
    }

    Path write(String file, String text) throws IOException {
        Files.createDirectories(dir.resolve(file).getParent());
        return Files.writeString(dir.resolve(file), text);
    }

    void script(String file, String body) throws IOException {
        Path script = write(file, "#!/usr/bin/env bash\n" + body + "\n");
        Files.setPosixFilePermissions(script, PosixFilePermissions.fromString("rwxr-xr-x"));
    }

    Process start(String... arguments) throws IOException {
        List<String> command = new ArrayList<>(List.of("bash", launcher));
        command.addAll(List.of(arguments));
        ProcessBuilder builder = new ProcessBuilder(command).directory(dir.toFile());
        builder.environment().clear();
        builder.environment().putAll(environment);
        return builder.start();
    }

    Result run(String... arguments) throws IOException, InterruptedException {
        return finish(start(arguments));
    }

    static Result finish(Process process) throws IOException, InterruptedException {
        String out = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        String err = new String(process.getErrorStream().readAllBytes(), StandardCharsets.UTF_8);
        return new Result(process.waitFor(), out.lines().toList(), err);
    }
}
