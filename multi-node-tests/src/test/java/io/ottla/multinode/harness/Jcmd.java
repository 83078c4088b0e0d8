package io.ottla.multinode.harness;

import java.nio.file.Path;
import java.time.Duration;

/** The JDK's tool that looks into a running JVM. */
public final class Jcmd {
    private Jcmd() {}

    /** Writes what every thread is doing. */
    static void dumpThreads(long pid, Path file) {
        ClientProcess.Result dump = run(pid, "Thread.print");
        Folders.write(file, dump.out() + dump.err());
    }

    /** Runs one of its commands. */
    public static ClientProcess.Result run(long pid, String command) {
        Path jcmd = Path.of(System.getProperty("java.home"), "bin", "jcmd");
        return ClientProcess.command(jcmd.toString(), String.valueOf(pid), command)
                .within(Duration.ofSeconds(20))
                .run();
    }
}
