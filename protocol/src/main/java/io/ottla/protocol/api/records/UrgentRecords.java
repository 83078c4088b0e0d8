package io.ottla.protocol.api.records;

import io.ottla.actors.config.RackSettings;
import io.ottla.actors.metadata.MetadataImage;
import io.ottla.actors.partition.PartitionHandle;
import io.ottla.actors.time.Uptime;
import io.ottla.protocol.Broker;
import io.ottla.protocol.api.ClientConnection;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.SequencedMap;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Finds the records that must not wait for the store, although their topic replicates through it (safety rule R15).
 *
 * <ul>
 *   <li>Records that are acknowledged before the followers have them. A new leader would lack them.
 *   <li>Records that delay a topic which replicates directly. A connection answers in order.
 * </ul>
 */
final class UrgentRecords {
    private static final short ACKS_ALL = -1;

    /** No record waits so long for the store. */
    private static final long LONGEST_WAIT_MS = 5_000;

    private final Broker broker;

    /** When each connection has last written to each such partition, oldest first. A value belongs to its connection's event loop. */
    private final Map<ClientConnection, SequencedMap<PartitionHandle, Long>> waiting = new ConcurrentHashMap<>();

    UrgentRecords(Broker broker) {
        this.broker = broker;
    }

    /** The appends of one request. */
    final class Request {
        private final ClientConnection connection;
        private final MetadataImage image;
        private final short acks;
        private boolean hasDirect;

        private Request(ClientConnection connection, MetadataImage image, short acks) {
            this.connection = connection;
            this.image = image;
            this.acks = acks;
        }

        /** Call it before the batch goes to its replica. */
        void add(PartitionHandle replica, ProduceExchange.Part batch) {
            if (!RackSettings.usesStore(image, batch.topic(), broker.settings().get())) {
                hasDirect = true;
            } else if (acks == ACKS_ALL) {
                waits(connection, replica);
            } else {
                batch.markUrgent();
            }
        }

        void end() {
            SequencedMap<PartitionHandle, Long> earlier = hasDirect ? waiting.get(connection) : null;
            if (earlier != null) {
                forgetOld(earlier);
                earlier.keySet().forEach(PartitionHandle::markUrgent);
                earlier.clear();
            }
        }
    }

    Request begin(ClientConnection connection, MetadataImage image, short acks) {
        return new Request(connection, image, acks);
    }

    private void waits(ClientConnection connection, PartitionHandle replica) {
        SequencedMap<PartitionHandle, Long> replicas = waiting.get(connection);
        if (replicas == null) {
            replicas = new LinkedHashMap<>();
            waiting.put(connection, replicas);
            connection.whenClosed(() -> waiting.remove(connection));
        }
        forgetOld(replicas);
        replicas.putLast(replica, Uptime.ms());
    }

    private static void forgetOld(SequencedMap<PartitionHandle, Long> replicas) {
        long oldestMs = Uptime.ms() - LONGEST_WAIT_MS;
        while (!replicas.isEmpty() && replicas.firstEntry().getValue() < oldestMs) {
            replicas.pollFirstEntry();
        }
    }
}
