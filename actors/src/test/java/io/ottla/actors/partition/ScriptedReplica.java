package io.ottla.actors.partition;

import io.ottla.actors.partition.state.Brokers;
import io.ottla.actors.partition.state.FetchFrom;
import io.ottla.actors.partition.state.IsrChange;
import io.ottla.actors.partition.state.ReplicationRules;
import io.ottla.actors.simulation.SimulatedTime;
import io.ottla.storage.Fixture;
import io.ottla.storage.config.LogConfig;
import io.ottla.storage.directory.LogDirectory;
import io.ottla.storage.simulated.InMemoryDisk;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.TopicPartition;

/** The replica on node 1, in simulated time. The test plays its leader, its followers and the controller. */
final class ScriptedReplica implements SimulatedHost.Surroundings, LeaderFeed, Brokers {
    /** How long a job in the background takes, such as an fsync. */
    static final long JOB_MS = 10;

    final List<FetchFrom> fetches = new ArrayList<>();
    final List<IsrChange> proposals = new ArrayList<>();

    private final SimulatedTime time = new SimulatedTime();
    private final SimulatedHost host;

    /** Opens the log of {@link Fixture#PARTITION}. */
    ScriptedReplica(InMemoryDisk disk, LogConfig config) {
        this(disk, config, Fixture.PARTITION);
    }

    ScriptedReplica(InMemoryDisk disk, LogConfig config, TopicPartition name) {
        LogDirectory directory = Fixture.directory(disk);
        host = new SimulatedHost(
                1,
                new TopicIdPartition(Fixture.TOPIC_ID, name),
                directory,
                new PartitionActor.Settings(config, new ReplicationRules(1, 30_000)),
                CompletableFuture.completedFuture(true),
                new Replication((leader, epoch, handle) -> this, (partition, change) -> proposals.add(change), this),
                this);
        pass(JOB_MS);
    }

    PartitionHandle handle() {
        return host.handle();
    }

    void tell(Partition.Command command) {
        host.tell(command);
        pass(0);
    }

    void pass(long ms) {
        long untilMs = time.nowMs() + ms;
        while (time.step(untilMs)) {
            // Each step runs one event.
        }
    }

    @Override
    public long wallMs() {
        return Fixture.NOW + time.nowMs();
    }

    @Override
    public long uptimeMs() {
        return time.nowMs();
    }

    @Override
    public void after(long delayMs, Runnable step) {
        time.after(delayMs, step);
    }

    @Override
    public long jobMs() {
        return JOB_MS;
    }

    @Override
    public boolean mayGoOffline() {
        return true;
    }

    @Override
    public void around(Partition.Command command, Runnable receive) {
        receive.run();
    }

    @Override
    public void fetch(FetchFrom from) {
        fetches.add(from);
    }

    @Override
    public void fetchLater(FetchFrom from) {
        fetches.add(from);
    }

    @Override
    public void waitForDisk() {
        // No other replica waits.
    }

    @Override
    public void close() {
        fetches.clear();
    }

    @Override
    public boolean mayBeInSync(int brokerId, long brokerEpoch) {
        return true;
    }

    @Override
    public boolean isAlive(int brokerId) {
        return true;
    }
}
