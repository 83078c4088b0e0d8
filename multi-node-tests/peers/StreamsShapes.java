import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.streams.KafkaStreams;
import org.apache.kafka.streams.KeyValue;
import org.apache.kafka.streams.StoreQueryParameters;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.errors.InvalidStateStoreException;
import org.apache.kafka.streams.kstream.KStream;
import org.apache.kafka.streams.kstream.Materialized;
import org.apache.kafka.streams.processor.api.ContextualProcessor;
import org.apache.kafka.streams.processor.api.Record;
import org.apache.kafka.streams.state.KeyValueIterator;
import org.apache.kafka.streams.state.QueryableStoreTypes;

/**
 * Applications whose topics and tasks release 0.1.0 laid out otherwise than Kafka Streams does. Arguments:
 * bootstrap.servers, a folder for state, and a number of records. When every store has counted so many, it prints the
 * counts and the topics whose tasks ran the processor, and ends.
 */
public final class StreamsShapes {
    /** Kafka's partition counts depend on the hash of an application's id. */
    private static final int APPLICATIONS = 4;

    private static final Set<String> PROCESSED_FROM = new ConcurrentSkipListSet<>();

    public static void main(String[] arguments) throws InterruptedException {
        List<KafkaStreams> all = new ArrayList<>();
        for (int number = 0; number < APPLICATIONS; number++) {
            all.add(start("shapes" + number, arguments[0], arguments[1]));
        }
        long total = Long.parseLong(arguments[2]);
        Set<Long> counts = new ConcurrentSkipListSet<>();
        for (KafkaStreams streams : all) {
            for (String store : List.of("processed", "joined")) {
                while (sum(streams, store) < total) {
                    Thread.sleep(100);
                }
                counts.add(sum(streams, store));
            }
        }
        all.forEach(streams -> streams.close());
        System.out.println("counts " + counts + ", processed from " + PROCESSED_FROM);
    }

    private static KafkaStreams start(String id, String bootstrap, String state) {
        Properties settings = new Properties();
        settings.put("application.id", id);
        settings.put("bootstrap.servers", bootstrap);
        settings.put("state.dir", state);
        settings.put("default.key.serde", Serdes.StringSerde.class);
        settings.put("default.value.serde", Serdes.StringSerde.class);
        settings.put("commit.interval.ms", 100);
        settings.put("session.timeout.ms", 6_000);
        settings.put("heartbeat.interval.ms", 1_000);
        settings.put("topology.optimization", "all");

        StreamsBuilder builder = new StreamsBuilder();
        KStream<String, String> visits = builder.stream("visits");
        // Kafka's optimizer moves the repartition before the processor.
        visits.selectKey((key, value) -> key.substring(key.length() - 1))
                .process(Tracer::new)
                .groupByKey()
                .count(Materialized.as("processed"));
        // The table has fewer partitions than the stream, so the second repartition topic can get either count.
        visits.selectKey((key, value) -> key + "!")
                .leftJoin(builder.<String, String>table("people"), (visit, person) -> visit)
                .groupBy((key, value) -> key.substring(key.length() - 2))
                .count(Materialized.as("joined"));
        KafkaStreams streams = new KafkaStreams(builder.build(settings), settings);
        streams.start();
        return streams;
    }

    private static long sum(KafkaStreams streams, String store) {
        var parameters = StoreQueryParameters.fromNameAndType(store, QueryableStoreTypes.<String, Long>keyValueStore());
        AtomicLong sum = new AtomicLong();
        try (KeyValueIterator<String, Long> rows = streams.store(parameters).all()) {
            rows.forEachRemaining((KeyValue<String, Long> row) -> sum.addAndGet(row.value));
            return sum.get();
        } catch (InvalidStateStoreException notRunningYet) {
            return 0;
        }
    }

    private static final class Tracer extends ContextualProcessor<String, String, String, String> {
        @Override
        public void process(Record<String, String> record) {
            PROCESSED_FROM.add(context().recordMetadata().orElseThrow().topic());
            context().forward(record);
        }
    }
}
