import java.time.Duration;
import java.util.Properties;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.streams.KafkaStreams;
import org.apache.kafka.streams.StoreQueryParameters;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.errors.InvalidStateStoreException;
import org.apache.kafka.streams.kstream.KGroupedStream;
import org.apache.kafka.streams.kstream.Materialized;
import org.apache.kafka.streams.kstream.SessionWindows;
import org.apache.kafka.streams.kstream.TimeWindows;
import org.apache.kafka.streams.processor.StateRestoreListener;
import org.apache.kafka.streams.state.KeyValueIterator;
import org.apache.kafka.streams.state.QueryableStoreType;
import org.apache.kafka.streams.state.QueryableStoreTypes;

/**
 * A user's application with a RocksDB store of each kind. Arguments: bootstrap.servers, a folder for state, and a number of records.
 * When every store has counted so many, it prints the counts and how many records it has restored, and ends.
 * With {@code -Dtransactional=true} it runs exactly once on transactional stores. With {@code -Dcrash=true} it does not close them.
 */
public final class StreamsUser implements StateRestoreListener {
    private static final Duration HOUR = Duration.ofHours(1);

    private final AtomicLong restored = new AtomicLong();

    /** The changelogs whose first record it has had to read. */
    private final AtomicLong fromTheBeginning = new AtomicLong();

    public static void main(String[] arguments) throws InterruptedException {
        Properties settings = new Properties();
        settings.put("application.id", "clicks");
        settings.put("bootstrap.servers", arguments[0]);
        settings.put("state.dir", arguments[1]);
        settings.put("default.key.serde", Serdes.StringSerde.class);
        settings.put("default.value.serde", Serdes.StringSerde.class);
        settings.put("commit.interval.ms", 100);
        if ("streams".equals(System.getProperty("group.protocol"))) {
            settings.put("group.protocol", "streams");
        } else {
            settings.put("session.timeout.ms", 6_000);
            settings.put("heartbeat.interval.ms", 1_000);
        }
        if (Boolean.getBoolean("transactional")) {
            settings.put("processing.guarantee", "exactly_once_v2");
            settings.put("enable.transactional.statestores", true);
        }
        StreamsBuilder builder = new StreamsBuilder();
        KGroupedStream<String, String> byDigit =
                builder.<String, String>stream("clicks").groupBy((key, value) -> key.substring(key.length() - 1));
        byDigit.count(Materialized.as("keys"));
        byDigit.windowedBy(TimeWindows.ofSizeAndGrace(HOUR, HOUR)).count(Materialized.as("windows"));
        byDigit.windowedBy(SessionWindows.ofInactivityGapAndGrace(HOUR, HOUR)).count(Materialized.as("sessions"));

        StreamsUser user = new StreamsUser();
        try (KafkaStreams streams = new KafkaStreams(builder.build(), settings)) {
            streams.setGlobalStateRestoreListener(user);
            streams.start();
            long[] counts = {0, 0, 0};
            while (Math.min(counts[0], Math.min(counts[1], counts[2])) < Long.parseLong(arguments[2])) {
                Thread.sleep(100);
                counts = counts(streams);
            }
            // A query that crosses a merge of two sessions may see both, so the result is read when all is counted.
            counts = counts(streams);
            System.out.printf(
                    "keys %d, windows %d, sessions %d, restored %d, from the beginning %d%n",
                    counts[0], counts[1], counts[2], user.restored.get(), user.fromTheBeginning.get());
            if (Boolean.getBoolean("crash")) {
                Runtime.getRuntime().halt(0);
            }
        }
    }

    private static long[] counts(KafkaStreams streams) {
        try {
            return new long[] {
                sum(store(streams, "keys", QueryableStoreTypes.<String, Long>keyValueStore())
                        .all()),
                sum(store(streams, "windows", QueryableStoreTypes.<String, Long>windowStore())
                        .all()),
                sum(store(streams, "sessions", QueryableStoreTypes.<String, Long>sessionStore())
                        .fetch("0", "9"))
            };
        } catch (InvalidStateStoreException notRunningYet) {
            return new long[3];
        }
    }

    private static <T> T store(KafkaStreams streams, String name, QueryableStoreType<T> type) {
        return streams.store(StoreQueryParameters.fromNameAndType(name, type));
    }

    private static long sum(KeyValueIterator<?, Long> rows) {
        try (rows) {
            long sum = 0;
            while (rows.hasNext()) {
                sum += rows.next().value;
            }
            return sum;
        }
    }

    @Override
    public void onRestoreStart(TopicPartition changelog, String store, long from, long to) {
        if (from == 0 && to > 0) {
            fromTheBeginning.incrementAndGet();
        }
    }

    @Override
    public void onBatchRestored(TopicPartition changelog, String store, long last, long records) {
        restored.addAndGet(records);
    }

    @Override
    public void onRestoreEnd(TopicPartition changelog, String store, long records) {}
}
