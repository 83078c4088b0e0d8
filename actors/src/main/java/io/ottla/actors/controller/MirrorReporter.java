package io.ottla.actors.controller;

import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import io.ottla.actors.controller.Controller.MirrorReport;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.Uuid;

/** Batches the reports of a node's mirrors for the controller. It holds one report per partition. Thread-safe. */
public final class MirrorReporter {
    private static final Duration LINGER = Duration.ofMillis(10);

    /** A report has less than 2 KB, so a batch fits into one message between nodes. */
    private static final int BATCH = 64;

    private final ActorSystem<?> system;
    private final ActorRef<Controller.Command> controller;
    private final Map<Key, MirrorReport> waiting = new LinkedHashMap<>();

    private record Key(Uuid topicId, int partition) {}

    /** A reporter to this controller. */
    public MirrorReporter(ActorSystem<?> system, ActorRef<Controller.Command> controller) {
        this.system = system;
        this.controller = controller;
    }

    /** Sends a report soon. It may be lost. */
    public synchronized void report(MirrorReport report) {
        if (waiting.isEmpty()) {
            sendSoon();
        }
        waiting.put(new Key(report.topicId(), report.change().partition()), report);
    }

    private void sendSoon() {
        system.scheduler().scheduleOnce(LINGER, this::send, system.executionContext());
    }

    private synchronized void send() {
        List<MirrorReport> batch = new ArrayList<>();
        Iterator<MirrorReport> oldest = waiting.values().iterator();
        while (oldest.hasNext() && batch.size() < BATCH) {
            batch.add(oldest.next());
            oldest.remove();
        }
        controller.tell(new Controller.ReportMirrors(batch));
        if (!waiting.isEmpty()) {
            sendSoon();
        }
    }
}
