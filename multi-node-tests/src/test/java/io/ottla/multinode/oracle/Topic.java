package io.ottla.multinode.oracle;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.ConsumerRecord;

/** An output or internal topic at the end of a run, with its committed records. */
record Topic(int partitions, Map<String, String> settings, List<Row> rows) {
    /** A record. Keys, values and headers have one character for each byte. */
    record Row(int partition, String key, String value, long timestamp, List<String> headers) {
        static Row of(ConsumerRecord<byte[], byte[]> record) {
            List<String> headers = Stream.of(record.headers().toArray())
                    // Ottla marks the writes that a versioned store has taken.
                    .filter(header -> !header.key().equals("ottla.kept"))
                    .map(header -> header.key() + "=" + text(header.value()))
                    .toList();
            return new Row(record.partition(), text(record.key()), text(record.value()), record.timestamp(), headers);
        }

        private static String text(byte[] bytes) {
            return bytes == null ? null : new String(bytes, StandardCharsets.ISO_8859_1);
        }
    }

    /** Whether an application both writes and reads a topic of this name. Those of foreign-key joins end in "-topic". */
    static boolean repartitions(String name) {
        return name.endsWith("-repartition") || name.endsWith("-topic");
    }
}
