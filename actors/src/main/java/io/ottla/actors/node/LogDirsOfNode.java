package io.ottla.actors.node;

import akka.actor.typed.ActorRef;
import io.ottla.actors.LogDirs;
import io.ottla.actors.checking.LogChecks;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/** The log directories for request handlers. It reads the disks directly and delegates moves to the node's actor. */
final class LogDirsOfNode implements LogDirs {
    private final Disks disks;
    private final LogChecks checks;
    private final ActorRef<NodeActor.Command> node;

    LogDirsOfNode(Disks disks, ActorRef<NodeActor.Command> node, LogChecks checks) {
        this.checks = checks;
        this.disks = disks;
        this.node = node;
    }

    @Override
    public List<Description> describe() {
        return disks.describe();
    }

    @Override
    public LogChecks checks() {
        return checks;
    }

    @Override
    public boolean allStalled() {
        return disks.allStalled();
    }

    @Override
    public boolean allHang() {
        return disks.allHang();
    }

    @Override
    public Executor reads(@Nullable Path directory) {
        return disks.reads(directory);
    }

    @Override
    public CompletionStage<Map<TopicPartition, Errors>> move(Map<TopicPartition, String> wanted) {
        CompletableFuture<Map<TopicPartition, Errors>> begun = new CompletableFuture<>();
        node.tell(new NodeActor.MoveReplicas(wanted, begun::complete));
        return begun;
    }
}
