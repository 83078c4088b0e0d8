package io.ottla.actors.node;

import io.ottla.actors.controller.BrokerLink.Addressee;
import io.ottla.actors.controller.BrokerLink.FromBalancer;
import io.ottla.actors.controller.BrokerLink.Heartbeat;
import io.ottla.actors.controller.BrokerLink.MetadataPart;
import io.ottla.actors.controller.DamagedLog;
import io.ottla.actors.controller.StallReport;
import io.ottla.actors.remote.ClusterGate;
import io.ottla.actors.time.ClusterClock;
import io.ottla.actors.time.Uptime;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.LongPredicate;

/**
 * State shared by the node's actors that receive controller messages: the highest controller epoch seen, and whether
 * the node is ready. Thread-safe.
 */
final class ControllerContact {
    private final UUID incarnation;
    private final ClusterGate cluster;
    private final LongPredicate lacksMajority;
    private final ClusterClock clock;
    private long epoch;

    private boolean silent;
    private volatile boolean ready;
    private volatile List<DamagedLog> damaged = List.of();
    private volatile Optional<StallReport> stalls = Optional.empty();
    private volatile List<Integer> stuckVoters = List.of();
    private volatile List<Integer> lostLeaders = List.of();
    private volatile Set<Integer> closedBrokers = Set.of();
    private volatile long heardAtMs = Uptime.ms();

    /** {@code lacksMajority} tells whether a controller of this epoch runs on this node, and has not heard its voters lately. */
    ControllerContact(UUID incarnation, ClusterGate cluster, LongPredicate lacksMajority, ClusterClock clock) {
        this.clock = clock;
        this.lacksMajority = lacksMajority;
        this.incarnation = incarnation;
        this.cluster = cluster;
    }

    /** Whether the heartbeat comes from this cluster's newest controller (safety rules C3, M9). */
    synchronized boolean accepts(Heartbeat heartbeat) {
        return heartbeat.to().filter(this::isOfThisCluster).isPresent() && accepts(heartbeat.controllerEpoch());
    }

    /** Whether this cluster's newest controller sent the part to this process. */
    synchronized boolean accepts(MetadataPart part) {
        return part.to()
                        .filter(to -> isOfThisCluster(to) && to.incarnation().equals(incarnation))
                        .isPresent()
                && accepts(part.controllerEpoch());
    }

    private boolean isOfThisCluster(Addressee to) {
        return !cluster.isForeign(Optional.of(to.clusterId()));
    }

    /** Whether the newest controller's balancer sent it to this process. */
    synchronized boolean accepts(FromBalancer message) {
        return message.incarnation().equals(incarnation) && accepts(message.controllerEpoch());
    }

    private boolean accepts(long controllerEpoch) {
        if (silent || controllerEpoch < epoch) {
            return false;
        }
        epoch = controllerEpoch;
        if (!lacksMajority.test(controllerEpoch)) {
            heardAtMs = Uptime.ms();
        }
        return true;
    }

    ClusterClock clock() {
        return clock;
    }

    /** When a controller was last accepted, by {@link Uptime}; before the first, when the node started. */
    long heardAtMs() {
        return heardAtMs;
    }

    /** Rejects all controller messages from now on, because a vital actor has stopped. */
    synchronized void silence() {
        silent = true;
    }

    /** Whether all logs are open and the metadata is applied. */
    boolean ready() {
        return ready;
    }

    void ready(boolean isReady) {
        ready = isReady;
    }

    /** The nodes whose voters store no entries, as of the last heartbeat. */
    List<Integer> stuckVoters() {
        return stuckVoters;
    }

    void stuckVoters(List<Integer> nodes) {
        stuckVoters = nodes;
    }

    /** The stalled directories and unreachable leaders to report to the controller; empty if there are none. */
    Optional<StallReport> stalls() {
        return stalls;
    }

    void stalls(Optional<StallReport> report) {
        stalls = report;
    }

    /** The brokers that go on leading although this node cannot reach them. */
    List<Integer> lostLeaders() {
        return lostLeaders;
    }

    void lostLeaders(List<Integer> brokers) {
        lostLeaders = brokers;
    }

    /** The brokers whose ports refuse connections. They are probed only while the controller is silent. */
    Set<Integer> closedBrokers() {
        return closedBrokers;
    }

    void closedBrokers(Set<Integer> brokers) {
        closedBrokers = brokers;
    }

    /** The damaged logs. They are set before the node is {@link #ready}. */
    List<DamagedLog> damaged() {
        return damaged;
    }

    void damaged(List<DamagedLog> logs) {
        damaged = logs;
    }
}
