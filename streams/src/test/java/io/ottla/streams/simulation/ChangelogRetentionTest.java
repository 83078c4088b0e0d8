package io.ottla.streams.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.Topology;
import org.apache.kafka.streams.kstream.Materialized;
import org.apache.kafka.streams.kstream.TimeWindows;
import org.apache.kafka.streams.state.Stores;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

/** A changelog keeps its records for as long as the running version of its store needs them. */
class ChangelogRetentionTest {
    private static final String CHANGELOG = SimulatedApplication.ID + "-store-changelog";
    private static final Duration SHORT = Duration.ofSeconds(5);
    private static final Duration LONG = Duration.ofDays(7);
    private static final String LONG_RETENTION =
            "" + LONG.plusMinutes(1).plusDays(1).toMillis();

    @TempDir
    Path folder;

    private OneMachine machine;

    @BeforeEach
    void prepare() {
        machine = new OneMachine(folder, "in");
        machine.settings.put("default.dsl.store", "in_memory");
    }

    @AfterEach
    void release() {
        machine.close();
    }

    private static Topology counts(Duration grace) {
        StreamsBuilder builder = new StreamsBuilder();
        builder.stream("in")
                .groupByKey()
                .windowedBy(TimeWindows.ofSizeAndGrace(Duration.ofMinutes(1), grace))
                .count(Materialized.as("store"));
        return builder.build();
    }

    private static Topology versions(Duration history) {
        StreamsBuilder builder = new StreamsBuilder();
        builder.table("in", Materialized.as(Stores.persistentVersionedKeyValueStore("store", history)));
        return builder.build();
    }

    private Map<String, String> config() {
        return machine.cluster.log.configs.get(CHANGELOG);
    }

    @Test
    void aLongerGraceRaisesTheRetentionAndARollbackKeepsIt() {
        machine.start(counts(SHORT));

        machine.start(counts(LONG));
        assertThat(config()).containsEntry("retention.ms", LONG_RETENTION);
        machine.start(counts(SHORT));
        assertThat(config()).containsEntry("retention.ms", LONG_RETENTION);
    }

    @Test
    void anUnlimitedRetentionStays() {
        machine.start(counts(SHORT));
        config().put("retention.ms", "-1");

        machine.start(counts(LONG));

        assertThat(config()).containsEntry("retention.ms", "-1");
    }

    @Test
    void aLongerHistoryDelaysTheCompaction() {
        machine.start(versions(SHORT));

        machine.start(versions(LONG));

        assertThat(config())
                .containsEntry("min.compaction.lag.ms", "" + LONG.plusDays(1).toMillis());
    }

    @Test
    void withoutTheRightToAlterItRunsAndNamesTheCommand() {
        machine.start(counts(SHORT));
        machine.cluster.log.mayAlter = false;
        ListAppender<ILoggingEvent> lines = new ListAppender<>();
        lines.start();
        Logger log = (Logger) LoggerFactory.getLogger("io.ottla.streams.runtime.topics.ChangelogRetention");
        log.setLevel(Level.WARN);
        log.addAppender(lines);
        try {
            machine.start(counts(LONG));
            machine.process("in", "k", "v");
        } finally {
            log.detachAppender(lines);
            log.setLevel(null);
        }

        assertThat(machine.process().failure).isNull();
        assertThat(lines.list)
                .extracting(ILoggingEvent::getFormattedMessage)
                .singleElement()
                .asString()
                .contains("ottla topic alter " + CHANGELOG + " --config retention.ms=" + LONG_RETENTION);
    }
}
