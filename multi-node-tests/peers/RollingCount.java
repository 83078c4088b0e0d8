import java.util.Properties;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.streams.KafkaStreams;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.kstream.Grouped;
import org.apache.kafka.streams.kstream.KStream;
import org.apache.kafka.streams.kstream.Materialized;

/**
 * A static member that counts the records of each key exactly once, and prints how many tasks it runs whenever that changes.
 * Arguments: bootstrap.servers, a folder for state, its name, and whether it is the version that also counts by value.
 */
public final class RollingCount {
    public static void main(String[] arguments) throws InterruptedException {
        Properties settings = new Properties();
        settings.put("application.id", "rolling");
        settings.put("bootstrap.servers", arguments[0]);
        settings.put("state.dir", arguments[1]);
        settings.put("group.instance.id", arguments[2]);
        settings.put("session.timeout.ms", 600_000);
        settings.put("heartbeat.interval.ms", 300);
        settings.put("processing.guarantee", "exactly_once_v2");
        settings.put("default.key.serde", Serdes.StringSerde.class);
        settings.put("default.value.serde", Serdes.StringSerde.class);
        StreamsBuilder builder = new StreamsBuilder();
        KStream<String, String> input = builder.stream("clicks");
        input.groupByKey()
                .count(Materialized.as("keys"))
                .toStream()
                .mapValues(count -> count.toString())
                .to("counts");
        if (Boolean.parseBoolean(arguments[3])) {
            input.groupBy((key, value) -> value, Grouped.as("by-value")).count(Materialized.as("values"));
        }
        KafkaStreams streams = new KafkaStreams(builder.build(), settings);
        Runtime.getRuntime().addShutdownHook(new Thread(streams::close));
        streams.start();
        for (int last = -1; ; Thread.sleep(50)) {
            int tasks = streams.state() != KafkaStreams.State.RUNNING
                    ? -1
                    : streams.metadataForLocalThreads().stream()
                            .mapToInt(thread -> thread.activeTasks().size())
                            .sum();
            if (tasks != last) {
                System.out.println("runs " + tasks + " tasks");
                last = tasks;
            }
        }
    }
}
