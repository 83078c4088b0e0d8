package io.ottla.benchmarks.ceilings;

import io.ottla.benchmarks.rig.Run;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import jdk.jfr.consumer.RecordedClass;
import jdk.jfr.consumer.RecordedEvent;
import jdk.jfr.consumer.RecordedFrame;
import jdk.jfr.consumer.RecordingFile;

/** A flight recording of how long a JVM's threads wait for monitors and locks. */
record LockWaits(Run run, long pid) {

    private static final String EVENTS = """
            <?xml version="1.0" encoding="UTF-8"?>
            <configuration version="2.0">
              <event name="jdk.JavaMonitorEnter">%1$s</event>
              <event name="jdk.ThreadPark">%1$s</event>
            </configuration>
            """.formatted("""
            <setting name="enabled">true</setting><setting name="stackTrace">true</setting><setting name="threshold">0 ms</setting>""");

    static LockWaits record(Run run, long pid) throws IOException {
        Path settings = Files.writeString(run.work("locks").resolve("locks.jfc"), EVENTS);
        ThreadTimes.command(run, pid, "JFR.start name=locks settings=" + settings);
        return new LockWaits(run, pid);
    }

    /** Returns the microseconds of all waits, and prints the methods that have waited longest. */
    double stop(String subject) throws IOException {
        Path file = run.work("locks").resolve("locks.jfr");
        ThreadTimes.command(run, pid, "JFR.stop name=locks filename=" + file);
        Map<String, Double> micros = new HashMap<>();
        try (RecordingFile recording = new RecordingFile(file)) {
            while (recording.hasMoreEvents()) {
                RecordedEvent event = recording.readEvent();
                if (isLockWait(event)) {
                    micros.merge(waiter(event), event.getDuration().toNanos() / 1e3, Double::sum);
                }
            }
        }
        Files.delete(file);
        micros.entrySet().stream()
                .sorted(Map.Entry.<String, Double>comparingByValue().reversed())
                .limit(5)
                .forEach(one -> System.err.printf("%s waits %.0f us in %s%n", subject, one.getValue(), one.getKey()));
        return micros.values().stream().mapToDouble(one -> one).sum();
    }

    /** A thread that parks on a condition or a semaphore waits for work. */
    private static boolean isLockWait(RecordedEvent event) {
        if (!event.hasField("parkedClass")) {
            return event.hasField("monitorClass");
        }
        RecordedClass blocker = event.getClass("parkedClass");
        return blocker != null && blocker.getName().contains(".locks.Reentrant");
    }

    private static String waiter(RecordedEvent event) {
        return event.getStackTrace() == null
                ? "the JVM"
                : event.getStackTrace().getFrames().stream()
                        .map(RecordedFrame::getMethod)
                        .map(method -> method.getType().getName() + "." + method.getName())
                        .filter(name -> !name.matches("(java|jdk|sun)\\..*"))
                        .findFirst()
                        .orElse("the JDK");
    }
}
