package io.ottla.protocol.outbound;

import akka.stream.javadsl.Flow;
import io.ottla.actors.metadata.Links;
import io.ottla.actors.mirror.LinkSecrets;
import io.ottla.actors.node.extension.OutboundContext;
import io.ottla.protocol.memory.DirectMemory;
import io.ottla.protocol.mirror.SourceNetwork;
import io.ottla.protocol.outbound.connection.FrameBuffers;
import java.net.InetSocketAddress;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * The connections of one link to its source. Each link has its own memory, so a slow source delays neither other links
 * nor local replication (safety rule L15).
 *
 * <p>Socket buffers are not set: a fixed size is capped by {@code net.core.rmem_max} and stops the operating system
 * from adapting the window to the round trip.
 */
final class TcpSourceNetwork implements SourceNetwork {
    private static final long MAX_MEMORY_BYTES = 128L * 1024 * 1024;

    private final OutboundContext context;
    private final String link;
    private final long memoryBytes;
    private final FrameBuffers buffers;
    private final AtomicInteger open = new AtomicInteger();
    private final SourceConnector connector;

    TcpSourceNetwork(OutboundContext context, String link) {
        this.context = context;
        this.link = link;
        this.connector = new SourceConnector(
                link,
                () -> LinkSecrets.reveal(
                        context.metadata().image(), link, context.settings().get()));
        DirectMemory memory = DirectMemory.ofThisProcess();
        int links = Math.max(1, Links.names(context.metadata().image()).size());
        this.memoryBytes = Math.min(MAX_MEMORY_BYTES, memory.sourcesAnswers() / links);
        this.buffers = new FrameBuffers(memoryBytes, memory.leadersAnswers());
    }

    @Override
    public SourceNetwork.Connection connect(InetSocketAddress address, int timeoutMs) {
        String clientId = "ottla-mirror-" + link + "-" + context.nodeId();
        SourceLoop loop = new SourceLoop(clientId, buffers, timeoutMs, context.steadyMs(), open::decrementAndGet);
        connector
                .current(context.steadyMs().getAsLong(), open.get() > 0)
                .connection(context.system(), address.getHostString(), address.getPort())
                .join(Flow.fromGraph(loop))
                .run(context.system());
        open.incrementAndGet();
        return loop;
    }

    @Override
    public long memoryBytes() {
        return memoryBytes;
    }

    @Override
    public void close() {
        connector.close();
    }
}
