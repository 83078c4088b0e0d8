package io.ottla.mirror.link;

import io.ottla.clients.ClusterClients;
import io.ottla.mirror.link.admin.Link;
import io.ottla.mirror.link.admin.LinkAdmin;
import io.ottla.mirror.link.groups.GroupSync;
import io.ottla.parts.PartContext;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.common.KafkaException;
import org.jspecify.annotations.Nullable;

/** The clients of a node's keepers, created at first use. Closing them ends the requests that keepers wait for. Thread-safe. */
final class KeeperClients implements AutoCloseable {
    private final PartContext node;
    private final Map<String, LinkAdmin> local = new ConcurrentHashMap<>();
    private final Map<String, Connected> sources = new ConcurrentHashMap<>();
    private @Nullable Producer<byte[], byte[]> producer;
    private volatile boolean closed;

    private record Connected(Map<String, String> settings, SourceCluster cluster) {}

    KeeperClients(PartContext node) {
        this.node = node;
    }

    LinkAdmin target() {
        return local("ottla-link-keeper");
    }

    LinkAdmin committer() {
        return local(GroupSync.CLIENT_ID);
    }

    ClusterClients all() {
        return node.clients();
    }

    Duration timeout() {
        return LinkPart.timeout(node);
    }

    synchronized Producer<byte[], byte[]> producer() {
        checkOpen();
        if (producer == null) {
            int millis = (int) timeout().toMillis();
            producer = all().producer(
                            "ottla-link-keeper",
                            Map.of(
                                    "max.block.ms",
                                    millis,
                                    "request.timeout.ms",
                                    millis / 2,
                                    "delivery.timeout.ms",
                                    millis));
        }
        return producer;
    }

    private LinkAdmin local(String clientId) {
        checkOpen();
        return local.computeIfAbsent(
                clientId, id -> new LinkAdmin(node.clients().admin(id, LinkPart.timeout(node))));
    }

    /** The link's connection. It is replaced when the address or the credentials change. */
    SourceCluster source(Link link) {
        Map<String, String> settings =
                SourceCluster.connection(() -> node.mirrors().settings(link.name()));
        Connected connected = sources.get(link.name());
        if (connected == null || !connected.settings().equals(settings)) {
            disconnect(link.name());
            connected = new Connected(settings, SourceCluster.open(link, settings, LinkPart.timeout(node)));
            sources.put(link.name(), connected);
        }
        checkOpen();
        return connected.cluster();
    }

    void disconnect(String link) {
        Connected connected = sources.remove(link);
        if (connected != null) {
            connected.cluster().close();
        }
    }

    boolean isClosed() {
        return closed;
    }

    private void checkOpen() {
        if (closed) {
            throw new KafkaException("the node is stopping");
        }
    }

    @Override
    public void close() {
        closed = true;
        sources.keySet().forEach(this::disconnect);
        local.values().forEach(cluster -> cluster.admin().close(Duration.ZERO));
        synchronized (this) {
            if (producer != null) {
                producer.close(Duration.ZERO);
            }
        }
    }
}
