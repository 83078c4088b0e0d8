package io.ottla.actors.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import akka.actor.testkit.typed.javadsl.BehaviorTestKit;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.Behaviors;
import io.ottla.actors.config.BrokerSettings;
import io.ottla.actors.metadata.MetadataCache;
import io.ottla.actors.partition.PartitionEvents;
import io.ottla.actors.partition.PartitionRegistry;
import io.ottla.actors.partition.Replication;
import io.ottla.actors.time.ClusterClock;
import io.ottla.actors.time.Uptime;
import io.ottla.storage.config.LogDirectoryOptions;
import io.ottla.storage.directory.LogDirectory;
import io.ottla.storage.simulated.InMemoryDisk;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class MaintenanceScheduleTest {
    private static final Path FOLDER = Path.of("/logs");
    private static final Path CHECKPOINT = FOLDER.resolve("recovery-point-offset-checkpoint");

    private final InMemoryDisk disk = new InMemoryDisk();
    private final AtomicLong elapsedMs = new AtomicLong();

    /** The time of day has been set back to its beginning: whatever was due by it would have to wait for half a century. */
    @Test
    void runsOnWhenTheTimeOfDayIsSetBack() throws Exception {
        try (Disks disks = new Disks(List.of(LogDirectory.open(disk, FOLDER, LogDirectoryOptions.DEFAULT)), 1)) {
            BrokerParts parts = new BrokerParts(
                    new MetadataCache(),
                    new PartitionRegistry(),
                    new LiveSettings(1, BrokerSettings.defaults()),
                    disks,
                    Replication.ALONE,
                    new PartitionEvents() {},
                    deleted -> {},
                    new CompletableFuture<>(),
                    new ClusterClock(Clock.fixed(Instant.EPOCH, ZoneOffset.UTC), Uptime::ms));
            MaintenanceSchedule schedule = new MaintenanceSchedule(parts, elapsedMs::get);
            Behavior<NodeActor.Command> node = Behaviors.setup(context -> {
                LocalReplicas replicas = new LocalReplicas(context, 1, parts);
                return Behaviors.receive(NodeActor.Command.class)
                        .onAnyMessage(maintain -> {
                            schedule.run(replicas);
                            return Behaviors.same();
                        })
                        .build();
            });
            BehaviorTestKit<NodeActor.Command> kit = BehaviorTestKit.create(node);

            for (int round = 0; round < 2; round++) {
                disk.delete(CHECKPOINT);
                elapsedMs.addAndGet(60_000);
                kit.run(new NodeActor.AskAgain());
                await().until(() -> disk.exists(CHECKPOINT));
            }

            assertThat(disk.exists(CHECKPOINT)).isTrue();
        }
    }
}
