package io.ottla.budget.starts;

import akka.actor.AbstractExtensionId;
import akka.actor.ExtendedActorSystem;
import akka.actor.Extension;
import akka.actor.ExtensionIdProvider;
import com.typesafe.config.Config;
import java.util.concurrent.CompletableFuture;

/** Counts the actor systems of nodes. Akka loads it into every actor system, because this module's {@code reference.conf} names it. */
public final class NodesInJvm extends AbstractExtensionId<Extension> implements ExtensionIdProvider {
    /** Only the configuration of a node has dispatchers for log directories. */
    private static final String OF_A_NODE = "ottla.log-dir-dispatcher";

    /** Made by Akka. */
    public NodesInJvm() {}

    @Override
    public NodesInJvm lookup() {
        return this;
    }

    @Override
    public Extension createExtension(ExtendedActorSystem system) {
        Config config = system.settings().config();
        if (config.hasPath(OF_A_NODE)) {
            // The supplier must not hold the system, or a class would keep all its ended nodes in memory.
            CompletableFuture<Boolean> ended = new CompletableFuture<>();
            system.registerOnTermination((Runnable) () -> ended.complete(true));
            Starts.OF_THIS_JVM.node(config.getString("ottla.journal.folder"), () -> !ended.isDone());
        }
        return new Extension() {};
    }
}
