package io.ottla.benchmarks.streams;

import io.ottla.benchmarks.rig.Child;
import io.ottla.benchmarks.rig.Machine;
import java.io.IOException;
import java.nio.file.Path;

/** One {@link Application} in a JVM of its own. */
record ApplicationProcess(Child process) implements AutoCloseable {

    /** Prints the reason for waiting about every 5 s. */
    void awaitReady() throws IOException, InterruptedException {
        for (int attempt = 1; ; attempt++) {
            process.writeLine("");
            String readiness = process.readLine();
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
        return Machine.mebibytes(Path.of("/proc/" + process.pid() + "/status"), "VmHWM");
    }

    /** Sends SIGKILL. */
    @Override
    public void close() {
        process.kill();
    }
}
