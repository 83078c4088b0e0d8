import org.apache.spark.sql.Dataset;
import org.apache.spark.sql.Row;
import org.apache.spark.sql.SparkSession;
import org.apache.spark.sql.streaming.Trigger;

/**
 * Reads topics with Spark, with the settings of docs/flink-and-spark.md. Arguments: the brokers, and the topics with commas.
 * It prints {@code batch TOPIC OFFSET VALUE} for all records, and {@code stream TOPIC OFFSET VALUE} for all that a stream has
 * written to its files. The stream continues from its checkpoint in the working folder.
 */
public final class SparkRead {
    private static final String LINE = "concat_ws(' ', topic, offset, cast(value as string)) as line";

    public static void main(String[] arguments) throws Exception {
        var options = java.util.Map.of(
                "kafka.bootstrap.servers",
                arguments[0],
                "subscribe",
                arguments[1],
                "startingOffsets",
                "earliest",
                "kafka.isolation.level",
                "read_committed");
        SparkSession spark = SparkSession.builder()
                .master("local[2]")
                .config("spark.ui.enabled", "false")
                .config("spark.log.level", "WARN")
                .config("spark.driver.host", "127.0.0.1")
                .config("spark.local.dir", "scratch")
                .getOrCreate();

        // Ranges that begin and end inside transactions and gaps.
        print(
                "batch",
                spark.read()
                        .format("kafka")
                        .options(options)
                        .option("minPartitions", "7")
                        .load()
                        .selectExpr(LINE));

        spark.readStream()
                .format("kafka")
                .options(options)
                .option("maxOffsetsPerTrigger", "4000")
                .load()
                .selectExpr(LINE)
                .writeStream()
                .format("text")
                .option("checkpointLocation", "checkpoint")
                .trigger(Trigger.AvailableNow())
                .start("lines")
                .awaitTermination();
        print("stream", spark.read().text("lines"));
        spark.stop();
        System.out.println("Spark has read all.");
    }

    private static void print(String way, Dataset<Row> lines) {
        lines.collectAsList().forEach(row -> System.out.println(way + " " + row.getString(0)));
    }
}
