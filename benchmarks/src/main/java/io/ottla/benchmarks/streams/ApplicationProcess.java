package io.ottla.benchmarks.streams;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** One {@link Application} in a JVM of its own. */
record ApplicationProcess(Process process) implements AutoCloseable {
    static ApplicationProcess start(String classPath, String... arguments) throws IOException {
        List<String> command = new ArrayList<>(List.of(
                System.getProperty("java.home") + "/bin/java",
                "-Xmx1g",
                "-XX:+UseG1GC",
                "-Djava.io.tmpdir=" + System.getProperty("java.io.tmpdir"),
                "-cp",
                classPath,
                "io.ottla.benchmarks.streams.Application"));
        command.addAll(List.of(arguments));
        return new ApplicationProcess(new ProcessBuilder(command)
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start());
    }

    String readLine() throws IOException {
        String line = process.inputReader().readLine();
        if (line == null) {
            throw new IOException("The application ended early; see its errors above");
        }
        return line;
    }

    /** Prints the reason for waiting about every 5 s. */
    void awaitReady() throws IOException, InterruptedException {
        for (int attempt = 1; ; attempt++) {
            process.getOutputStream().write('\n');
            process.getOutputStream().flush();
            String readiness = readLine();
            if (readiness.equals(Application.READY)) {
                return;
            }
            if (attempt % 20 == 0) {
                System.err.println("  waiting for process " + process.pid() + ": " + readiness);
            }
            Thread.sleep(250);
        }
    }

    double peakMemoryMib() throws IOException {
        return Files.readAllLines(Path.of("/proc/" + process.pid() + "/status")).stream()
                        .filter(line -> line.startsWith("VmHWM"))
                        .mapToLong(line -> Long.parseLong(line.replaceAll("[^0-9]", "")))
                        .sum()
                / 1024.0;
    }

    /** Sends SIGKILL. */
    @Override
    public void close() {
        process.destroyForcibly().onExit().join();
    }
}
