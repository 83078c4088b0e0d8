package io.ottla.tier.simulation;

import static io.ottla.tier.simulation.Invariant.T11_ALL_PROGRESSES;

import io.ottla.actors.metadata.tier.TierPointer;
import io.ottla.storage.RemoteLog;
import io.ottla.storage.simulated.InMemoryDisk;
import io.ottla.tier.read.CacheFolder;
import io.ottla.tier.read.IndexCache;
import io.ottla.tier.read.Indexes;
import io.ottla.tier.read.ReadContext;
import io.ottla.tier.read.TierReader;
import io.ottla.tier.store.Priority;
import io.ottla.tier.work.Lane;
import java.io.IOException;
import java.nio.file.Path;
import org.apache.kafka.common.TopicIdPartition;

/** The real reader and cache of one process. */
final class NodeReads implements ReadContext {
    private final NodeProcess process;
    private final World world;
    private final InMemoryDisk disk = new InMemoryDisk();
    private final TierReader reader;

    NodeReads(NodeProcess process, IndexCache indexes) {
        this.process = process;
        this.world = process.cluster.world;
        this.reader = new TierReader(
                this, indexes, new CacheFolder(disk, Path.of("/cache"), process.cluster.shape.cacheBytes()));
    }

    RemoteLog records(TopicIdPartition id, TierPointer pointer) {
        return reader.records(id, pointer);
    }

    void tend() {
        reader.tend(process.image().tiers());
        long bytes = Math.max(reader.cache().usage().bytes(), disk.usedBytes());
        world.check(bytes <= process.cluster.shape.cacheBytes(), T11_ALL_PROGRESSES, "the cache holds {} bytes", bytes);
        if (world.breaks(BrokenRule.THE_CACHE_HOLDS_UNVERIFIED_BYTES)) {
            for (Path file : disk.files()) {
                byte[] content = disk.content(file);
                if (content.length > 1) {
                    content[content.length - 2] = '!';
                    disk.setContent(file, content);
                }
            }
        }
    }

    @Override
    public Indexes indexes(Priority priority) throws IOException {
        return process.binding.forReads(priority);
    }

    @Override
    public void execute(Runnable work) {
        process.execute(Lane.READ, work);
    }

    @Override
    public void executeAhead(Runnable work) {
        world.seen.add(World.Event.WINDOW);
        process.execute(Lane.READ_AHEAD, work);
    }

    @Override
    public void after(long delayMs, Runnable work) {
        process.after(delayMs, work);
    }

    @Override
    public long uptimeMs() {
        return world.uptimeMs();
    }

    @Override
    public int maxPending() {
        return 8;
    }
}
