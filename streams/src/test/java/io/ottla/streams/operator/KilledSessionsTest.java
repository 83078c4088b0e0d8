package io.ottla.streams.operator;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.streams.task.RunningTask;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.kstream.Materialized;
import org.apache.kafka.streams.kstream.SessionWindows;
import org.apache.kafka.streams.kstream.Windowed;
import org.apache.kafka.streams.kstream.internals.SessionWindow;
import org.apache.kafka.streams.state.SessionStore;
import org.apache.kafka.streams.state.Stores;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Under at least once a kill leaves any prefix of the changelog that has the last commit. */
class KilledSessionsTest {
    private static final Duration DAY = Duration.ofDays(1);

    @TempDir
    Path folder;

    private RunningTask start(int cacheBytes) {
        StreamsBuilder builder = new StreamsBuilder();
        builder.<String, String>stream("in")
                .groupByKey()
                .windowedBy(SessionWindows.ofInactivityGapAndGrace(Duration.ofMillis(10), DAY))
                .count(Materialized.as(Stores.inMemorySessionStore("s", DAY.multipliedBy(2))));
        RunningTask task = RunningTask.start(builder, folder, Map.of("statestore.cache.max.bytes", cacheBytes));
        task.host.killable = true;
        return task;
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1 << 20})
    void aMergeLosesNoCommittedRecordAndCountsNoneOfThemTwice(int cacheBytes) {
        try (RunningTask killed = start(cacheBytes)) {
            for (int record = 0; record < 100; record++) {
                killed.pipe("in", "k", "v", record % 2 == 0 ? 100 : 120);
            }
            killed.commit();
            int committed = killed.sentTo("changelog").size();
            killed.pipe("in", "k", "v", 110);
            killed.commit();
            List<ProducerRecord<byte[], byte[]>> changelog = killed.sentTo("changelog");
            assertThat(changelog).hasSize(committed + 3);

            for (int kept = committed; kept <= changelog.size(); kept++) {
                try (RunningTask next = start(cacheBytes)) {
                    next.restore("s", changelog.subList(0, kept));
                    next.pipe("in", "k", "v", 110);
                    assertThat(sessions(next)).containsExactly("[k@100/120]=" + (kept == committed ? 101 : 102));
                }
            }
        }
    }

    @Test
    void aDeletionWithoutASuccessorIsLoggedAtTheCommit() {
        var store = Stores.sessionStoreBuilder(Stores.inMemorySessionStore("s", DAY), Serdes.String(), Serdes.String());
        Windowed<String> session = new Windowed<>("k", new SessionWindow(1, 2));
        try (RunningTask task = RunningTask.withStore(
                store, folder, Map.of(), (sessions, record) -> sessions.put(session, record.value()))) {
            task.host.killable = true;
            task.pipe("in", "k", null, 1);
            task.pipe("in", "k", "back", 1);
            task.commit();
            assertThat(task.sent).extracting(record -> record.value() == null).containsExactly(false);
            task.pipe("in", "k", null, 1);
            task.commit();
            assertThat(task.sent).extracting(record -> record.value() == null).containsExactly(false, true);
        }
    }

    private static List<String> sessions(RunningTask task) {
        SessionStore<String, Object> store = task.store("s");
        return RunningTask.texts(store.fetch("k"));
    }
}
