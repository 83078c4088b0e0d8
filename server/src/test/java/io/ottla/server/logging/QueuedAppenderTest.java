package io.ottla.server.logging;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.util.LogbackMDCAdapter;
import ch.qos.logback.core.AppenderBase;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class QueuedAppenderTest {
    private final List<String> written = new CopyOnWriteArrayList<>();
    private final CompletableFuture<Boolean> diskWorks = new CompletableFuture<>();

    @Test
    void aLogThatHangsHoldsUpNoCallerAndSaysWhatItDropped() {
        LoggerContext loggers = new LoggerContext();
        loggers.setMDCAdapter(new LogbackMDCAdapter());
        AppenderBase<ILoggingEvent> file = new AppenderBase<>() {
            @Override
            protected void append(ILoggingEvent event) {
                written.add(event.getFormattedMessage());
                diskWorks.join();
            }
        };
        file.start();
        QueuedAppender queue = new QueuedAppender(loggers, file, 3);
        queue.start();
        Logger log = loggers.getLogger("node");
        log.addAppender(queue);

        log.info("hangs");
        await().until(() -> !written.isEmpty());
        IntStream.range(0, 10).forEach(number -> log.info("event {}", number));
        diskWorks.complete(true);
        await().until(() -> written.size() == 4);
        log.info("later");
        queue.stop();

        await().untilAsserted(() -> assertThat(written)
                .containsExactly(
                        "hangs",
                        "event 0",
                        "event 1",
                        "event 2",
                        "7 log events were dropped, because the log could not be written in time",
                        "later"));
    }
}
