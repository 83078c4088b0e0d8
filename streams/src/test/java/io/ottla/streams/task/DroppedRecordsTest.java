package io.ottla.streams.task;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.errors.LogAndContinueProcessingExceptionHandler;
import org.apache.kafka.streams.kstream.Consumed;
import org.apache.kafka.streams.kstream.Produced;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

/** The application's own extractors, partitioners and handlers may drop a record without a word. */
class DroppedRecordsTest {
    @Test
    void eachIsCountedAndLogged(@TempDir Path folder) {
        StreamsBuilder builder = new StreamsBuilder();
        builder.<String, String>stream(
                        "in",
                        Consumed.with((record, partitionTime) -> record.key().equals("timeless") ? -1 : 0))
                .filter((key, value) -> Integer.parseInt(value) > 0)
                .to("out", Produced.streamPartitioner((topic, key, value, count) -> Optional.of(Set.of())));
        ListAppender<ILoggingEvent> lines = new ListAppender<>();
        lines.start();
        Logger log = (Logger) LoggerFactory.getLogger(RecordFailures.class);
        log.setLevel(ch.qos.logback.classic.Level.WARN);
        log.addAppender(lines);
        try (var task = RunningTask.start(
                builder,
                folder,
                Map.of("processing.exception.handler", LogAndContinueProcessingExceptionHandler.class))) {
            task.pipe("in", "timeless", "1", 0);
            task.pipe("in", "k", "no number", 0);
            task.pipe("in", "k", "1", 0);
            assertThat(task.metric("dropped-records-total")).containsExactly(3.0);
        } finally {
            log.detachAppender(lines);
            log.setLevel(null);
        }
        assertThat(lines.list)
                .extracting(ILoggingEvent::getFormattedMessage)
                .satisfiesExactly(
                        line -> assertThat(line).contains("offset=0", "timestamp is negative"),
                        line -> assertThat(line).contains("offset=1", "processing exception handler"),
                        line -> assertThat(line).contains("offset=2", "no partition"));
    }

    @Test
    void aNullKeyBeforeARepartitionIsCounted(@TempDir Path folder) {
        StreamsBuilder builder = new StreamsBuilder();
        builder.<String, String>stream("in")
                .groupBy((key, value) -> value.isEmpty() ? null : value)
                .count();
        try (var task = RunningTask.start(builder, folder, Map.of())) {
            task.pipe("in", "k", "", 0);
            task.pipe("in", "k", "v", 0);
            assertThat(task.metric("dropped-records-total")).containsExactly(1.0);
        }
    }
}
