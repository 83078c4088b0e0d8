package io.ottla.tier.simulation;

import io.ottla.actors.metadata.MetadataEvent;
import io.ottla.actors.remote.NodeAddress;
import io.ottla.storage.simulated.InMemoryDisk;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** A broker's disk, and the process that runs on it. */
final class Node {
    final int id;
    InMemoryDisk disk = new InMemoryDisk();

    private @Nullable NodeProcess process;

    /** What goes with a process. */
    enum Loss {
        NOTHING,
        PROCESS,
        POWER,
        DISK
    }

    Node(int id) {
        this.id = id;
    }

    Optional<NodeProcess> process() {
        return Optional.ofNullable(process);
    }

    void start(Cluster cluster) {
        if (process == null) {
            UUID incarnation = new UUID(id, cluster.world.random.nextLong());
            cluster.journal.append(
                    new MetadataEvent.BrokerRegistered(
                            id,
                            incarnation,
                            "node",
                            id,
                            Optional.empty(),
                            NodeAddress.UNKNOWN,
                            new UUID(0, id),
                            List.of()),
                    new MetadataEvent.BrokerUnfenced(id));
            cluster.world.trace("START", id);
            process = new NodeProcess(cluster, this);
            process.begin();
        }
    }

    void crash(Cluster cluster, Loss loss) {
        if (process == null) {
            return;
        }
        cluster.world.note(World.Event.CRASH, id, loss);
        process.end(loss == Loss.NOTHING);
        process = null;
        switch (loss) {
            case NOTHING, PROCESS -> disk.processGone();
            case POWER -> disk.powerGone(cluster.world.random);
            case DISK -> disk = new InMemoryDisk();
        }
        cluster.journal.append(new MetadataEvent.BrokerFenced(id));
        if (cluster.journal.topic().isPresent()) {
            cluster.journal.leaveIsr(id);
        }
    }
}
