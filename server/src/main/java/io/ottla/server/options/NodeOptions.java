package io.ottla.server.options;

import io.ottla.actors.metadata.security.FirstUser;
import io.ottla.server.address.HostAndPort;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Everything a node needs to know to start, after file, {@code --set} and flags have been merged.
 *
 * @param mode for development on one machine, or a node from a configuration
 * @param dataDir the folder of the node's own files, and of its logs unless {@code settings} names {@code log.dirs}
 * @param kafka where the Kafka port listens; port 0 takes a free one
 * @param http where the HTTP port listens; port 0 takes a free one
 * @param akka where other nodes reach this one; port 0 takes a free one
 * @param join how it finds its cluster
 * @param settings the settings given by the user, by name as in server.properties; names that a flag has overruled
 *     ({@code listeners}, {@code log.dirs}) are not in it
 * @param firstUser the user that a new cluster starts with, if one is named
 */
public record NodeOptions(
        Mode mode,
        Path dataDir,
        HostAndPort kafka,
        HostAndPort http,
        HostAndPort akka,
        JoinOptions join,
        Map<String, String> settings,
        Optional<FirstUser> firstUser) {

    /** What a node is started for. */
    public enum Mode {
        /** For trying things out on one machine, without configuration. */
        DEV,
        /** A node of a cluster, of one node or more. */
        START
    }

    public NodeOptions {
        settings = Map.copyOf(settings);
    }

    /** Options without a first user. */
    public NodeOptions(
            Mode mode,
            Path dataDir,
            HostAndPort kafka,
            HostAndPort http,
            HostAndPort akka,
            JoinOptions join,
            Map<String, String> settings) {
        this(mode, dataDir, kafka, http, akka, join, settings, Optional.empty());
    }

    /** One node for development in a folder, on the usual ports of the loopback interface. */
    public static NodeOptions dev(Path dataDir) {
        return new NodeOptions(
                Mode.DEV,
                dataDir,
                new HostAndPort("127.0.0.1", 9092),
                new HostAndPort("127.0.0.1", 8080),
                new HostAndPort("127.0.0.1", 0),
                JoinOptions.ALONE,
                Map.of());
    }

    /** A copy of these options with ports that are free now: for tests, of which many run at once. */
    public NodeOptions onFreePorts() {
        return withPorts(0, 0, 0);
    }

    /** A copy of these options with these ports. */
    public NodeOptions withPorts(int kafkaPort, int httpPort, int akkaPort) {
        return new NodeOptions(
                mode,
                dataDir,
                kafka.withPort(kafkaPort),
                http.withPort(httpPort),
                akka.withPort(akkaPort),
                join,
                settings,
                firstUser);
    }

    /** A copy of these options that finds its cluster through {@code otherJoin}. */
    public NodeOptions withJoin(JoinOptions otherJoin) {
        return new NodeOptions(mode, dataDir, kafka, http, akka, otherJoin, settings, firstUser);
    }

    /** A copy of these options with other settings. */
    public NodeOptions withSettings(Map<String, String> otherSettings) {
        return new NodeOptions(mode, dataDir, kafka, http, akka, join, otherSettings, firstUser);
    }

    /** A copy of these options with a first user. */
    public NodeOptions withFirstUser(FirstUser user) {
        return new NodeOptions(mode, dataDir, kafka, http, akka, join, settings, Optional.of(user));
    }

    /** Where other nodes reach it, as it calls itself. */
    public HostAndPort reachedAt() {
        return join.advertise()
                .or(() -> akka.isWildcard() ? Optional.of(NodeSettings.hostName()) : Optional.empty())
                .map(host -> new HostAndPort(host, akka.port()))
                .orElse(akka);
    }

    /** The addresses in {@code --join}, without this node's own. */
    public List<HostAndPort> otherNodes() {
        return join.join().stream()
                .filter(other -> !other.nodeAddress().equals(reachedAt().nodeAddress()))
                .toList();
    }

    /** Whether these options name no cluster, although other machines may have joined a node that ran with them. */
    public boolean mayHaveBeenInACluster() {
        return join.join().isEmpty() && join.bootstrapExpect().isEmpty() && akka.port() != 0 && !akka.isLoopback();
    }
}
