package io.ottla.protocol.outbound;

import akka.stream.javadsl.Flow;
import io.ottla.actors.metadata.Links;
import io.ottla.actors.mirror.LinkSecrets;
import io.ottla.actors.node.OutboundContext;
import io.ottla.protocol.memory.DirectMemory;
import io.ottla.protocol.mirror.SourceNetwork;
import java.net.InetSocketAddress;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The connections of one link to its source. Each link has its own memory, so a slow source delays neither other links
 * nor local replication (safety rule L15).
 *
 * <p>Socket buffers are not set: a fixed size is capped by {@code net.core.rmem_max} and stops the operating system
 * from adapting the window to the round trip.
 */
final class TcpSourceNetwork implements SourceNetwork {
    private static final Logger LOG = LoggerFactory.getLogger(TcpSourceNetwork.class);
    private static final long MAX_MEMORY_BYTES = 128L * 1024 * 1024;

    /** A new connection reads key stores again that are older than this. If no other is open, it reads the login's secrets too. */
    private static final long RELOAD_AFTER_MS = 30_000;

    private final OutboundContext context;
    private final String link;
    private final long memoryBytes;
    private final FrameBuffers buffers;
    private final AtomicInteger open = new AtomicInteger();
    private @Nullable KafkaConnector connector;
    private long loadedAtMs;
    private long storesReadAtMs;

    TcpSourceNetwork(OutboundContext context, String link) {
        this.context = context;
        this.link = link;
        DirectMemory memory = DirectMemory.ofThisProcess();
        int links = Math.max(1, Links.names(context.metadata().image()).size());
        this.memoryBytes = Math.min(MAX_MEMORY_BYTES, memory.sourcesAnswers() / links);
        this.buffers = new FrameBuffers(memoryBytes, memory.leadersAnswers());
    }

    @Override
    public SourceNetwork.Connection connect(InetSocketAddress address, int timeoutMs) {
        String clientId = "ottla-mirror-" + link + "-" + context.nodeId();
        SourceLoop loop = new SourceLoop(clientId, buffers, timeoutMs, context.steadyMs(), open::decrementAndGet);
        connector()
                .connection(context.system(), address.getHostString(), address.getPort())
                .join(Flow.fromGraph(loop))
                .run(context.system());
        open.incrementAndGet();
        return loop;
    }

    private KafkaConnector connector() {
        long nowMs = context.steadyMs().getAsLong();
        if (open.get() <= 0 && nowMs - loadedAtMs > RELOAD_AFTER_MS) {
            close();
        }
        if (connector == null) {
            connector = KafkaConnector.of(settings());
            loadedAtMs = nowMs;
            storesReadAtMs = nowMs;
        } else if (nowMs - storesReadAtMs > RELOAD_AFTER_MS) {
            // A connection that stays open must not keep an expired certificate in use for the others.
            connector = withCurrentStores(connector);
            storesReadAtMs = nowMs;
        }
        return connector;
    }

    private KafkaConnector withCurrentStores(KafkaConnector loaded) {
        try {
            return loaded.withTlsOf(settings());
        } catch (RuntimeException unusable) {
            // A config provider's message may quote a secret.
            LOG.warn("Link {} cannot read its key store or trust store again, and keeps the loaded ones", link);
            return loaded;
        }
    }

    private Map<String, String> settings() {
        return LinkSecrets.reveal(
                context.metadata().image(), link, context.settings().get());
    }

    @Override
    public long memoryBytes() {
        return memoryBytes;
    }

    @Override
    public void close() {
        if (connector != null) {
            connector.close();
            connector = null;
        }
    }
}
