package io.ottla.streams.runtime;

import io.ottla.integration.SmallClusters;
import io.ottla.testkit.OttlaCluster;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.apache.kafka.streams.KafkaClientSupplier;
import org.apache.kafka.streams.KafkaStreams;
import org.apache.kafka.streams.StoreQueryParameters;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.StreamsConfig;
import org.apache.kafka.streams.TaskMetadata;
import org.apache.kafka.streams.errors.InvalidStateStoreException;
import org.apache.kafka.streams.errors.StreamsUncaughtExceptionHandler;
import org.apache.kafka.streams.kstream.Materialized;
import org.apache.kafka.streams.processor.internals.DefaultKafkaClientSupplier;
import org.apache.kafka.streams.state.QueryableStoreTypes;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** One cluster for a test class. Each test has its own application id, which also names its input topic. */
@Timeout(90)
abstract class OnCluster {
    static OttlaCluster cluster;
    static Admin admin;
    final String id = "app" + UUID.randomUUID();
    final Map<String, Object> settings = new HashMap<>();
    final CompletableFuture<Throwable> failure = new CompletableFuture<>();
    KafkaClientSupplier clients = new DefaultKafkaClientSupplier();

    @TempDir
    Path folder;

    private final List<KafkaStreams> instances = new ArrayList<>();

    @BeforeAll
    static void startCluster() {
        cluster = SmallClusters.builder().start();
        admin = Admin.create(connection());
    }

    @AfterAll
    static void stopCluster() {
        admin.close();
        cluster.close();
    }

    static Map<String, Object> connection() {
        return Map.of("bootstrap.servers", cluster.bootstrapServers());
    }

    @BeforeEach
    void prepare() {
        settings.putAll(connection());
        settings.putAll(Map.of(
                "application.id",
                id,
                "state.dir",
                folder.toString(),
                "commit.interval.ms",
                100,
                "default.key.serde",
                Serdes.StringSerde.class,
                "default.value.serde",
                Serdes.StringSerde.class));
        createTopic(id);
    }

    @AfterEach
    void closeInstances() {
        instances.forEach(streams -> streams.close());
    }

    static void createTopic(String name) {
        Brokers.await(
                admin.createTopics(List.of(new NewTopic(name, 1, (short) 1))).all());
    }

    /** The fault gets the client and the arguments. If it returns null, the real call follows. */
    void intercept(String name, BiFunction<Object, Object[], Object> fault) {
        clients = (KafkaClientSupplier) wrap(KafkaClientSupplier.class, clients, name, fault);
    }

    static Object wrap(Class<?> type, Object real, String name, BiFunction<Object, Object[], Object> fault) {
        return Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, (proxy, method, arguments) -> {
            Object result = method.getName().equals(name) ? fault.apply(real, arguments) : null;
            try {
                result = result == null ? method.invoke(real, arguments) : result;
            } catch (InvocationTargetException e) {
                throw e.getCause();
            }
            return real instanceof KafkaClientSupplier ? wrap(method.getReturnType(), result, name, fault) : result;
        });
    }

    Map<TopicPartition, OffsetAndMetadata> commits() {
        return new Brokers(admin, id).commits();
    }

    /** The committed offset of a topic's first partition, or -1. */
    long committed(String topic) {
        OffsetAndMetadata commit = commits().get(new TopicPartition(topic, 0));
        return commit == null ? -1 : commit.offset();
    }

    boolean groupIsEmpty() {
        return Brokers.await(admin.describeConsumerGroups(List.of(id)).all())
                .get(id)
                .members()
                .isEmpty();
    }

    static Stream<TaskMetadata> activeTasks(KafkaStreams streams) {
        return streams.metadataForLocalThreads().stream().flatMap(thread -> thread.activeTasks().stream());
    }

    void write(String... texts) {
        writeTo(id, texts);
    }

    /** Each text is both key and value. */
    static void writeTo(String topic, String... texts) {
        try (var producer = new KafkaProducer<>(connection(), new StringSerializer(), new StringSerializer())) {
            for (String text : texts) {
                producer.send(new ProducerRecord<>(topic, text, text));
            }
        }
    }

    static ConsumerRecord<String, String> firstRecord(String topic) {
        try (var consumer = new KafkaConsumer<>(connection(), new StringDeserializer(), new StringDeserializer())) {
            consumer.assign(List.of(new TopicPartition(topic, 0)));
            consumer.seekToBeginning(consumer.assignment());
            return Awaitility.await()
                    .atMost(Duration.ofSeconds(60))
                    .until(() -> consumer.poll(Duration.ofMillis(100)), records -> !records.isEmpty())
                    .iterator()
                    .next();
        }
    }

    StreamsBuilder counter() {
        StreamsBuilder builder = new StreamsBuilder();
        builder.stream(id).groupByKey().count(Materialized.as("store"));
        return builder;
    }

    KafkaStreams create(StreamsBuilder builder) {
        KafkaStreams streams = new KafkaStreams(builder.build(), new StreamsConfig(settings), clients);
        instances.add(streams);
        streams.setUncaughtExceptionHandler(error -> {
            failure.complete(error);
            return StreamsUncaughtExceptionHandler.StreamThreadExceptionResponse.SHUTDOWN_CLIENT;
        });
        return streams;
    }

    KafkaStreams start(StreamsBuilder builder) {
        KafkaStreams streams = create(builder);
        streams.start();
        return streams;
    }

    static void await(Callable<Boolean> condition) {
        Awaitility.await()
                .atMost(Duration.ofSeconds(40))
                .ignoreExceptionsInstanceOf(InvalidStateStoreException.class)
                .until(condition);
    }

    static void awaitValue(KafkaStreams streams, String key, Object value) {
        var query = StoreQueryParameters.fromNameAndType("store", QueryableStoreTypes.<String, Object>keyValueStore())
                .enableStaleStores();
        await(() -> value.equals(streams.store(query).get(key)));
    }
}
