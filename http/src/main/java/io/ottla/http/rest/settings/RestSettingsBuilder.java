package io.ottla.http.rest.settings;

import akka.http.javadsl.HttpsConnectionContext;
import io.ottla.clients.ClusterClients;
import io.ottla.limits.fairness.ByteMeters;
import io.ottla.limits.heap.HeapAccount;
import io.ottla.limits.heap.ReadMemory;
import io.ottla.limits.level.Capability;
import io.ottla.web.peer.PeerNodes;
import java.time.Duration;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;

/** Builds {@link RestSettings}, starting from the defaults. */
public final class RestSettingsBuilder {
    /** The default limit of group members. */
    public static final int MAX_INSTANCES = 500;
    /** The default time after which an idle member is closed. */
    public static final int INSTANCE_TIMEOUT_MS = 300_000;
    /** The proxy's default share of the heap. */
    public static final int HEAP_PERCENT = 20;

    private static final Duration MAX_BLOCK = Duration.ofSeconds(10);

    private final ClusterClients clients;
    private final PeerNodes peers;
    private Duration clientTimeout = Duration.ofSeconds(30);
    private Duration instanceTimeout = Duration.ofMillis(INSTANCE_TIMEOUT_MS);
    private int maxInstances = MAX_INSTANCES;
    private ReadMemory readMemory = new ReadMemory(heapShare(HEAP_PERCENT));
    private ByteMeters meters = ByteMeters.NONE;
    private boolean ignoreResets;
    private Predicate<Capability> allows = capability -> false;
    private BooleanSupplier isStarting = () -> false;
    private Duration longestProduce = Duration.ofDays(1);
    private ProduceLimits produceLimits = ProduceLimits.none();
    private Optional<HttpsConnectionContext> tls = Optional.empty();

    RestSettingsBuilder(ClusterClients clients, PeerNodes peers) {
        this.clients = clients;
        this.peers = peers;
    }

    /** Sets {@link RestSettings#clientTimeout}. */
    public RestSettingsBuilder clientTimeout(Duration value) {
        clientTimeout = value;
        return this;
    }

    /** Sets {@link RestSettings#instanceTimeout}. */
    public RestSettingsBuilder instanceTimeout(Duration value) {
        instanceTimeout = value;
        return this;
    }

    /** Sets {@link RestSettings#maxInstances}. */
    public RestSettingsBuilder maxInstances(int value) {
        maxInstances = value;
        return this;
    }

    /** Sets {@link RestSettings#readMemory}. */
    public RestSettingsBuilder readMemory(ReadMemory value) {
        readMemory = value;
        return this;
    }

    /** Sets {@link RestSettings#meters}. */
    public RestSettingsBuilder meters(ByteMeters value) {
        meters = value;
        return this;
    }

    /** Sets {@link RestSettings#allows}. */
    public RestSettingsBuilder allows(Predicate<Capability> value) {
        allows = value;
        return this;
    }

    /** Sets {@link RestSettings#isStarting}. */
    public RestSettingsBuilder isStarting(BooleanSupplier value) {
        isStarting = value;
        return this;
    }

    /** Sets {@link RestSettings#ignoreResets}. */
    public RestSettingsBuilder ignoreResets(boolean value) {
        ignoreResets = value;
        return this;
    }

    /** Sets {@link RestSettings#longestProduce}. */
    public RestSettingsBuilder longestProduce(Duration value) {
        longestProduce = value;
        return this;
    }

    /** Sets {@link RestSettings#produceLimits}. */
    public RestSettingsBuilder produceLimits(ProduceLimits value) {
        produceLimits = value;
        return this;
    }

    /** Sets {@link RestSettings#tls}. */
    public RestSettingsBuilder tls(Optional<HttpsConnectionContext> value) {
        tls = value;
        return this;
    }

    /** The settings. */
    public RestSettings build() {
        return new RestSettings(
                clients,
                peers,
                MAX_BLOCK,
                clientTimeout,
                instanceTimeout,
                maxInstances,
                readMemory,
                meters,
                ignoreResets,
                allows,
                isStarting,
                longestProduce,
                produceLimits,
                tls);
    }

    /** So many percent of the heap, in bytes. */
    public static long heapShare(int percent) {
        return HeapAccount.OF_PROCESS.heapBytes() / 100 * percent;
    }
}
