package scripted;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.SocketException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.apache.kafka.clients.consumer.ConsumerInterceptor;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.connect.connector.ConnectorContext;
import org.apache.kafka.connect.connector.Task;
import org.apache.kafka.connect.errors.RetriableException;
import org.apache.kafka.connect.sink.SinkConnector;
import org.apache.kafka.connect.sink.SinkRecord;
import org.apache.kafka.connect.sink.SinkTask;
import org.apache.kafka.connect.source.SourceConnector;
import org.apache.kafka.connect.source.SourceRecord;
import org.apache.kafka.connect.source.SourceTask;

/**
 * A source and three sinks of two partitions, which a test directs through files in the folder {@code dir}.
 *
 * <pre>
 * fault-METHOD-KIND   the method misbehaves once, and deletes the file
 * always-METHOD-KIND  it misbehaves while the file exists
 * available-N         the source has N records in each partition
 * fault-midway-KIND   with the setting share, three records have one offset, and the source misbehaves between them
 * snapshot-KIND       the source fails once it has written; with the setting snapshot, it begins anew at each start
 * split               the connector deals its partitions out again
 * commit              the sinks ask for a commit after each put
 * started, accepted, target   are written: a line for each start of a task, record handed over, and record written
 * </pre>
 */
public final class Scripted {
    private static final int PARTITIONS = 2;
    private static final int SHARING = 3;
    private static final List<String> KINDS = List.of("runtime", "checked", "error", "retriable", "block", "rewind");

    private record Script(Map<String, String> settings) {
        Path file(String name) {
            return Path.of(settings.get("dir"), name);
        }

        boolean has(String name) {
            return Files.exists(file(name));
        }

        boolean take(String name) {
            return file(name).toFile().delete();
        }

        void append(String name, List<String> lines) {
            try {
                // One write, because several tasks append.
                String text = lines.isEmpty() ? "" : String.join("\n", lines) + "\n";
                Files.writeString(file(name), text, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }

        /** Blocks or throws if a file says so, and returns whether it asks for a rewind. */
        boolean enter(String method, Runnable beforeThrowing) {
            for (String kind : KINDS) {
                String always = "always-" + method + "-" + kind;
                if (!take("fault-" + method + "-" + kind) && !has(always)) {
                    continue;
                }
                if (kind.equals("rewind")) {
                    return true;
                }
                if (kind.equals("block")) {
                    for (int waited = 0; waited < 20 || has(always); waited++) {
                        pause(100);
                    }
                    return false;
                }
                beforeThrowing.run();
                String text = "scripted failure in " + method;
                Scripted.<RuntimeException>throwUndeclared(
                        switch (kind) {
                            case "checked" -> new IOException(text);
                            case "error" -> new NoClassDefFoundError(text);
                            case "retriable" -> new RetriableException(text);
                            default -> new IllegalStateException(text);
                        });
            }
            return false;
        }

        void enter(String method) {
            enter(method, () -> {});
        }

        void started() {
            enter("start");
            append("started", List.of(settings.get("task") + " " + settings.get("secret")));
        }

        /** The first task keeps its number, and gives a partition to the second. */
        List<Map<String, String>> taskConfigs(int max) {
            enter("taskConfigs");
            int count = has("split") || !settings.containsKey("await.split") ? Math.min(max, PARTITIONS) : 1;
            List<Map<String, String>> configs = new ArrayList<>();
            for (int task = 0; task < count; task++) {
                Map<String, String> config = new HashMap<>(settings);
                config.putAll(Map.of("task", "" + task, "of", "" + count));
                configs.add(config);
            }
            return configs;
        }

        void watchForSplit(ConnectorContext context) {
            if (has("split")) {
                context.requestTaskReconfiguration();
            } else if (settings.containsKey("await.split") && Files.isDirectory(file(""))) {
                CompletableFuture.delayedExecutor(100, TimeUnit.MILLISECONDS).execute(() -> watchForSplit(context));
            }
        }
    }

    @SuppressWarnings("unchecked")
    private static <T extends Throwable> void throwUndeclared(Throwable failure) throws T {
        throw (T) failure;
    }

    private static void pause(long millis) {
        LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(millis));
    }

    public static class Source extends SourceConnector {
        private Script script;

        @Override
        public void start(Map<String, String> settings) {
            script = new Script(settings);
            script.enter("startConnector");
            script.watchForSplit(context);
        }

        @Override
        public List<Map<String, String>> taskConfigs(int max) {
            return script.taskConfigs(max);
        }

        @Override
        public void stop() {
            script.enter("stopConnector");
        }

        @Override
        public Class<? extends Task> taskClass() {
            return Reading.class;
        }

        @Override
        public ConfigDef config() {
            return new ConfigDef();
        }

        @Override
        public String version() {
            return "1";
        }
    }

    public static class Reading extends SourceTask {
        private final Map<Integer, Long> next = new HashMap<>();
        private Script script;
        private volatile boolean hasWritten;
        private boolean hasBegunAGroup;

        @Override
        public void start(Map<String, String> settings) {
            script = new Script(settings);
            script.started();
            int step = Integer.parseInt(settings.get("of"));
            for (int partition = Integer.parseInt(settings.get("task")); partition < PARTITIONS; partition += step) {
                Map<String, Object> offset = context.offsetStorageReader().offset(Map.of("partition", "" + partition));
                next.put(
                        partition,
                        offset == null || script.settings.containsKey("snapshot") ? 0 : (Long) offset.get("next"));
            }
        }

        @Override
        public List<SourceRecord> poll() {
            script.enter("poll");
            if (hasWritten && script.has("snapshot-runtime")) {
                throw new IllegalStateException("scripted failure at " + System.nanoTime());
            } else if (hasWritten && script.has("snapshot-connection")) {
                throw new UncheckedIOException(new SocketException("Connection reset"));
            } else if (hasWritten && script.has("snapshot-memory")) {
                pause(500);
                throw new OutOfMemoryError("scripted");
            }
            pause(100);
            long available = 0;
            for (String name : script.file("").toFile().list((folder, name) -> name.startsWith("available-"))) {
                available = Math.max(available, Long.parseLong(name.substring("available-".length())));
            }
            int poisonBytes = Integer.parseInt(script.settings.getOrDefault("poison.bytes", "500000"));
            boolean shares = script.settings.containsKey("share");
            if (shares && hasBegunAGroup && Collections.min(next.values()) < available) {
                script.enter("midway");
            }
            List<SourceRecord> records = new ArrayList<>();
            for (int partition : next.keySet()) {
                long from = next.get(partition);
                long until = shares ? Math.min(available, from + (from % SHARING == 0 ? 2 : 1)) : available;
                for (long at = from; at < until; next.put(partition, ++at)) {
                    String value = partition + ":" + at;
                    records.add(new SourceRecord(
                            Map.of("partition", "" + partition),
                            Map.of("next", shares ? Math.min(available, (at / SHARING + 1) * SHARING) : at + 1),
                            script.settings.get("topic"),
                            partition,
                            null,
                            value.equals(script.settings.get("poison")) ? "x".repeat(poisonBytes) : value));
                }
            }
            hasBegunAGroup = !records.isEmpty() && Collections.min(next.values()) % SHARING != 0;
            return records;
        }

        @Override
        public void commitRecord(SourceRecord record, RecordMetadata metadata) {
            script.append("accepted", List.of(record.value().toString()));
            script.enter("commitRecord");
            hasWritten = true;
        }

        @Override
        public void commit() {
            script.enter("commit");
        }

        @Override
        public void stop() {
            script.enter("stop");
        }

        @Override
        public String version() {
            return "1";
        }
    }

    public static class Sink extends SinkConnector {
        private Script script;

        @Override
        public void start(Map<String, String> settings) {
            script = new Script(settings);
            script.enter("startConnector");
            script.watchForSplit(context);
        }

        @Override
        public List<Map<String, String>> taskConfigs(int max) {
            return script.taskConfigs(max);
        }

        @Override
        public void stop() {
            script.enter("stopConnector");
        }

        @Override
        public Class<? extends Task> taskClass() {
            if (script.settings.containsKey("seldom")) {
                return Seldom.class;
            }
            return script.settings.containsKey("buffer") ? Buffering.class : Writing.class;
        }

        @Override
        public ConfigDef config() {
            return new ConfigDef();
        }

        @Override
        public String version() {
            return "1";
        }
    }

    /** Writes in put. */
    public static class Writing extends SinkTask {
        private static final int REWOUND_RECORDS = 3;

        final List<String> buffer = new ArrayList<>();
        Script script;

        @Override
        public void start(Map<String, String> settings) {
            script = new Script(settings);
            script.started();
        }

        @Override
        public void put(Collection<SinkRecord> records) {
            // Kafka's worker would otherwise wait for records until its periodic commit, and miss commit requests.
            context.timeout(200);
            if (!records.isEmpty() && script.enter("put", buffer::clear)) {
                // The batch is dropped, and comes again after some earlier records of one partition.
                Map<TopicPartition, Long> firsts = new HashMap<>();
                for (SinkRecord record : records) {
                    firsts.putIfAbsent(
                            new TopicPartition(record.topic(), record.kafkaPartition()),
                            Math.max(0, record.kafkaOffset() - (firsts.isEmpty() ? REWOUND_RECORDS : 0)));
                }
                context.offset(firsts);
                return;
            }
            for (SinkRecord record : records) {
                if (record.value().equals(script.settings.get("poison"))) {
                    throw new IllegalStateException("scripted refusal");
                }
                accept(record.value().toString());
                script.append("accepted", List.of(record.value().toString()));
            }
            if (script.has("commit")) {
                context.requestCommit();
            }
        }

        void accept(String value) {
            script.append("target", List.of(value));
        }

        @Override
        public void open(Collection<TopicPartition> partitions) {
            script.enter("open", buffer::clear);
        }

        @Override
        public void close(Collection<TopicPartition> partitions) {
            script.enter("close", buffer::clear);
        }

        @Override
        public void stop() {
            script.enter("stop");
        }

        @Override
        public String version() {
            return "1";
        }
    }

    /** Writes in flush. Any failure empties its buffer; a failing flush has written one record. */
    public static class Buffering extends Writing {
        @Override
        void accept(String value) {
            buffer.add(value);
        }

        @Override
        public void flush(Map<TopicPartition, OffsetAndMetadata> offsets) {
            if (!buffer.isEmpty()) {
                script.enter("flush", () -> {
                    script.append("target", buffer.subList(0, 1));
                    buffer.clear();
                });
                script.append("target", buffer);
                buffer.clear();
            }
        }
    }

    /** Fills a file for longer than any test, and meanwhile reports the offsets that it had stored before. */
    public static class Seldom extends Writing {
        @Override
        public Map<TopicPartition, OffsetAndMetadata> preCommit(Map<TopicPartition, OffsetAndMetadata> offsets) {
            script.enter("flush");
            Map<TopicPartition, OffsetAndMetadata> stored = new HashMap<>();
            offsets.keySet().forEach(partition -> stored.put(partition, new OffsetAndMetadata(0)));
            return stored;
        }
    }

    /** Drops the next offsets of each poll, as OpenTelemetry's interceptor does. */
    public static class Copying implements ConsumerInterceptor<byte[], byte[]> {
        @Override
        @SuppressWarnings("deprecation")
        public ConsumerRecords<byte[], byte[]> onConsume(ConsumerRecords<byte[], byte[]> records) {
            Map<TopicPartition, List<ConsumerRecord<byte[], byte[]>>> copy = new HashMap<>();
            records.partitions().forEach(partition -> copy.put(partition, records.records(partition)));
            return new ConsumerRecords<>(copy);
        }

        @Override
        public void onCommit(Map<TopicPartition, OffsetAndMetadata> offsets) {}

        @Override
        public void configure(Map<String, ?> settings) {}

        @Override
        public void close() {}
    }
}
