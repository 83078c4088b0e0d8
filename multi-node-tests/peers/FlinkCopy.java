import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.apache.flink.api.common.eventtime.WatermarkStrategy;
import org.apache.flink.api.common.serialization.SimpleStringSchema;
import org.apache.flink.configuration.Configuration;
import org.apache.flink.connector.base.DeliveryGuarantee;
import org.apache.flink.connector.kafka.sink.KafkaRecordSerializationSchema;
import org.apache.flink.connector.kafka.sink.KafkaSink;
import org.apache.flink.connector.kafka.sink.TransactionNamingStrategy;
import org.apache.flink.connector.kafka.source.KafkaSource;
import org.apache.flink.connector.kafka.source.enumerator.initializer.OffsetsInitializer;
import org.apache.flink.core.execution.JobClient;
import org.apache.flink.core.execution.SavepointFormatType;
import org.apache.flink.streaming.api.environment.StreamExecutionEnvironment;

/**
 * A Flink job that copies the topic NAME-in to NAME-out exactly once, with the settings of docs/flink-and-spark.md.
 * Arguments: the brokers, NAME, the naming of transactions, the sink's uid, and settings of Flink as {@code name=value}.
 * It keeps checkpoints in its working folder, and ends with a savepoint when a file {@code stop} appears there.
 */
public final class FlinkCopy {
    public static void main(String[] arguments) throws Exception {
        String name = arguments[1];
        Configuration settings = Configuration.fromMap(Map.of(
                "execution.checkpointing.interval", "500ms",
                "execution.checkpointing.dir", Path.of("checkpoints").toUri().toString(),
                "execution.checkpointing.externalized-checkpoint-retention", "RETAIN_ON_CANCELLATION",
                "execution.checkpointing.num-retained", "1000",
                "io.tmp.dirs", Path.of("").toAbsolutePath().toString(),
                "rest.bind-address", "127.0.0.1",
                "rest.bind-port", "0",
                "jobmanager.bind-host", "127.0.0.1",
                "taskmanager.bind-host", "127.0.0.1"));
        for (int i = 4; i < arguments.length; i++) {
            String[] setting = arguments[i].split("=", 2);
            settings.setString(setting[0], setting[1]);
        }
        KafkaSource<String> source = KafkaSource.<String>builder()
                .setBootstrapServers(arguments[0])
                .setTopics(name + "-in")
                .setGroupId(name)
                .setStartingOffsets(OffsetsInitializer.earliest())
                .setProperty("isolation.level", "read_committed")
                .setValueOnlyDeserializer(new SimpleStringSchema())
                .build();
        KafkaSink<String> sink = KafkaSink.<String>builder()
                .setBootstrapServers(arguments[0])
                .setDeliveryGuarantee(DeliveryGuarantee.EXACTLY_ONCE)
                .setTransactionalIdPrefix(name)
                .setTransactionNamingStrategy(TransactionNamingStrategy.valueOf(arguments[2]))
                .setProperty("transaction.timeout.ms", "900000")
                .setRecordSerializer(KafkaRecordSerializationSchema.builder()
                        .setTopic(name + "-out")
                        .setValueSerializationSchema(new SimpleStringSchema())
                        .build())
                .build();
        StreamExecutionEnvironment flink = StreamExecutionEnvironment.createLocalEnvironment(2, settings);
        flink.fromSource(source, WatermarkStrategy.noWatermarks(), "input")
                .uid("input")
                .sinkTo(sink)
                .uid(arguments[3]);

        try {
            runUntilStopped(flink.executeAsync(name));
        } catch (Exception failure) {
            failure.printStackTrace();
        }
        System.exit(0);
    }

    private static void runUntilStopped(JobClient job) throws Exception {
        var result = job.getJobExecutionResult();
        while (!Files.exists(Path.of("stop"))) {
            try {
                result.get(100, TimeUnit.MILLISECONDS);
                return;
            } catch (TimeoutException stillRunning) {
                Thread.yield();
            }
        }
        String savepoint = job.stopWithSavepoint(
                        false, Path.of("savepoints").toUri().toString(), SavepointFormatType.CANONICAL)
                .get();
        System.out.println("The savepoint is " + savepoint);
    }
}
