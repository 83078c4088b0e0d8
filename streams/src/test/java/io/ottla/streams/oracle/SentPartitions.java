package io.ottla.streams.oracle;

import java.lang.reflect.Field;
import java.lang.reflect.Proxy;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.PartitionInfo;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.streams.TopologyTestDriver;

/** Makes the sinks of either library's test driver see four partitions, and lists the partition of each record by topic. */
final class SentPartitions {
    private static final int PARTITIONS = 4;
    private final Map<String, List<Integer>> byTopic = new TreeMap<>();

    private final VersionedChanges changes;

    SentPartitions(TopologyTestDriver driver) {
        this(driver, new VersionedChanges(Map.of()));
    }

    SentPartitions(TopologyTestDriver driver, VersionedChanges changes) {
        this.changes = changes;
        try {
            if (Arrays.stream(TopologyTestDriver.class.getDeclaredFields())
                    .noneMatch(field -> field.getName().equals("host"))) {
                watchKafka(field(driver, "testDriverProducer").get(driver));
            } else {
                watchOurs(field(driver, "host").get(driver));
            }
        } catch (ReflectiveOperationException e) {
            throw new LinkageError("The test driver has other fields", e);
        }
    }

    private void watchKafka(Object owner) throws ReflectiveOperationException {
        Field field = field(owner, "producer");
        Object producer = field.get(owner);
        field.set(
                owner,
                Proxy.newProxyInstance(
                        Producer.class.getClassLoader(), new Class<?>[] {Producer.class}, (proxy, method, given) -> {
                            if (method.getName().equals("partitionsFor")) {
                                return IntStream.range(0, PARTITIONS)
                                        .mapToObj(n -> new PartitionInfo((String) given[0], n, null, null, null))
                                        .toList();
                            }
                            if (method.getName().equals("send")) {
                                note((ProducerRecord<?, ?>) given[0]);
                            }
                            return method.invoke(producer, given);
                        }));
    }

    @SuppressWarnings("serial") // The queue is never serialized.
    private void watchOurs(Object host) throws ReflectiveOperationException {
        field(host, "partitions").set(host, PARTITIONS);
        field(host, "sent").set(host, new ArrayDeque<ProducerRecord<?, ?>>() {
            @Override
            public boolean add(ProducerRecord<?, ?> record) {
                note(record);
                return super.add(record);
            }
        });
    }

    /** The producer hashes the key of a record without a partition. Without a key too, any partition will do: -1. */
    private void note(ProducerRecord<?, ?> record) {
        if (!changes.isInBoth(record.topic(), record.timestamp(), record.headers())) {
            return;
        }
        int hashed = record.key() instanceof byte[] key ? Utils.toPositive(Utils.murmur2(key)) % PARTITIONS : -1;
        byTopic.computeIfAbsent(record.topic(), topic -> new ArrayList<>())
                .add(record.partition() == null ? hashed : record.partition());
    }

    private static Field field(Object owner, String name) throws NoSuchFieldException {
        Field field = owner.getClass().getDeclaredField(name);
        field.setAccessible(true);
        return field;
    }

    @Override
    public String toString() {
        return byTopic.toString();
    }
}
