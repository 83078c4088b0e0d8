package io.ottla.actors.node;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigValueFactory;
import io.ottla.actors.config.NodeThreads;
import io.ottla.actors.remote.NodeActors;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The configuration of a node's actor system: {@code ottla.conf} of this module over Akka's own. */
public final class NodeConfig {
    private NodeConfig() {}

    /** The configuration with these sizes of Akka's pools. */
    public static Config sized(Config node, int logDirs, NodeThreads threads) {
        Map<String, Integer> sizes = new HashMap<>();
        for (String bound : List.of("min", "max")) {
            sizes.put("akka.actor.default-dispatcher.fork-join-executor.parallelism-" + bound, threads.actors());
            String pool = "-dispatcher.thread-pool-executor.core-pool-size-" + bound;
            sizes.put("ottla.network" + pool, threads.network());
            sizes.put("ottla.node-streams" + pool, threads.network());
            sizes.put("ottla.share" + pool, threads.actors());
        }
        sizes.put("akka.io.tcp.nr-of-selectors", Math.max(1, threads.eventLoops() / 8));
        sizes.put("ottla.http.producers", threads.producers());
        for (int i = 0; i < logDirs; i++) {
            sizes.put(Disks.DISPATCHER_PREFIX + i + ".threads", threads.partitions());
        }
        return ConfigFactory.parseMap(sizes).withFallback(node);
    }

    /** The configuration of a node that binds to its advertised host. */
    public static Config of(String host, int port, Path journalFolder, int logDirs) {
        return of(host, host, port, journalFolder, logDirs);
    }

    /**
     * The configuration of one node.
     *
     * @param host where other nodes reach it
     * @param bindHost the address it listens on
     * @param port where it listens and other nodes reach it; 0 picks a free one
     * @param journalFolder where its part of the metadata journal is
     * @param logDirs how many log directories it has; each gets a dispatcher
     */
    public static Config of(String host, String bindHost, int port, Path journalFolder, int logDirs) {
        Config base = ConfigFactory.parseResourcesAnySyntax(NodeConfig.class.getClassLoader(), "ottla.conf");
        Config result = base.withValue(
                        "akka.remote.artery.canonical.hostname",
                        ConfigValueFactory.fromAnyRef(NodeActors.akkaHost(host)))
                .withValue(
                        "akka.remote.artery.bind.hostname",
                        ConfigValueFactory.fromAnyRef(NodeActors.akkaHost(bindHost)))
                .withValue("akka.remote.artery.canonical.port", ConfigValueFactory.fromAnyRef(port))
                .withValue("ottla.journal.folder", ConfigValueFactory.fromAnyRef(journalFolder.toString()));
        for (int i = 0; i < logDirs; i++) {
            result = result.withValue(Disks.DISPATCHER_PREFIX + i, base.getValue("ottla.log-dir-dispatcher"));
        }
        return result.withFallback(ConfigFactory.defaultReference(NodeConfig.class.getClassLoader()))
                .resolve();
    }
}
