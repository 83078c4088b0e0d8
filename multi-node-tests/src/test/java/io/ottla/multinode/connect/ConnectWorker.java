package io.ottla.multinode.connect;

import io.ottla.multinode.harness.FreePorts;
import io.ottla.multinode.harness.PeerProcess;
import io.ottla.multinode.harness.Peers;
import io.ottla.multinode.kafka.PropertiesFile;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;

/** A worker of Kafka Connect's distributed mode, and its REST interface. */
public final class ConnectWorker extends ConnectClient {

    private final PeerProcess process;
    private final Path file;

    private ConnectWorker(PeerProcess process, String address, Path file) {
        super(address);
        this.process = process;
        this.file = file;
    }

    /** Starts a worker of the group {@code connect}; its internal topics have the given number of replicas. */
    public static ConnectWorker start(Peers peers, String bootstrap, String name, int replicas) {
        return start(peers, bootstrap, name, replicas, 6_000);
    }

    /** The same with a given session timeout. */
    public static ConnectWorker start(Peers peers, String bootstrap, String name, int replicas, int sessionMs) {
        return start(
                peers,
                "kafka-connect",
                bootstrap,
                name,
                replicas,
                Map.of("session.timeout.ms", String.valueOf(sessionMs)));
    }

    /** Starts a worker of 4.4, which has no file connectors, with settings that replace the usual ones. */
    static ConnectWorker startNewest(Peers peers, String bootstrap, String name, Map<String, String> own) {
        return start(peers, "kafka-connect-4.4", bootstrap, name, 1, own);
    }

    private static ConnectWorker start(
            Peers peers, String peer, String bootstrap, String name, int replicas, Map<String, String> own) {
        String address = FreePorts.addresses(1).get(0);
        Path dir = peers.folder(name);
        Path file = dir.resolve("worker.properties");
        Map<String, String> settings = new TreeMap<>(Map.of(
                "bootstrap.servers", bootstrap,
                "group.id", "connect",
                "listeners", "http://" + address,
                "key.converter", "org.apache.kafka.connect.storage.StringConverter",
                "value.converter", "org.apache.kafka.connect.storage.StringConverter",
                "exactly.once.source.support", "enabled",
                "plugin.discovery", "service_load"));
        for (String topic : new String[] {"config", "offset", "status"}) {
            settings.put(topic + ".storage.topic", "connect-" + topic);
            settings.put(topic + ".storage.replication.factor", String.valueOf(replicas));
        }
        // A killed worker's tasks move as soon as brokers allow.
        settings.put("session.timeout.ms", "6000");
        settings.put("heartbeat.interval.ms", "1000");
        settings.put("scheduled.rebalance.max.delay.ms", "0");
        settings.put("offset.flush.interval.ms", "1000");
        settings.putAll(own);
        PropertiesFile.write(file, settings);
        return new ConnectWorker(
                peers.start(dir, peer, "org.apache.kafka.connect.cli.ConnectDistributed", file.toString()),
                address,
                file);
    }

    public PeerProcess process() {
        return process;
    }

    /** Its properties file. */
    public Path file() {
        return file;
    }
}
