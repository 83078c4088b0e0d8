package io.ottla.server.parts;

import io.ottla.actors.config.BrokerSettings;
import io.ottla.actors.node.extension.CoordinationContext;
import io.ottla.actors.relay.Relay;
import io.ottla.s3.S3Store;
import io.ottla.tier.StoreUrl;
import io.ottla.tier.TierAdmin;
import io.ottla.tier.Tiers;
import io.ottla.tier.store.ObjectStore;
import io.ottla.tier.store.StoreException;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.config.ConfigException;

/** Gives a node its tiered storage. It is the only class that names the module for S3, which is loaded at the first request. */
public final class NodeTiers implements AutoCloseable {
    /** A topic that is created right after the start should find the store known. A store that hangs must not keep the node from starting. */
    private static final long FIRST_CHECK_SECONDS = 8;

    private volatile Optional<Tiers> tiers = Optional.empty();

    public Tiers create(CoordinationContext node, Path dataDir) {
        Tiers created = new Tiers(node, dataDir, NodeTiers::openS3);
        tiers = Optional.of(created);
        return created;
    }

    private static ObjectStore openS3(URI url, BrokerSettings settings) throws IOException {
        return S3Store.open(url, settings);
    }

    /** Why these settings can lead to no store. A node starts with them, and warns. */
    public static Optional<String> mistake(BrokerSettings settings) {
        try {
            Optional<URI> url = StoreUrl.ifEnabled(settings);
            if (url.isPresent() && url.get().getScheme().equals("s3")) {
                S3Store.check(url.get(), settings);
            }
            return Optional.empty();
        } catch (StoreException wrong) {
            return Optional.of(String.valueOf(wrong.getMessage()));
        }
    }

    /** Refuses a broker that lacks a key of the store. */
    public void requireKeys() {
        tiers.orElseThrow().missingKey().ifPresent(why -> {
            throw new ConfigException(why);
        });
    }

    /** Begins the work, and waits a moment for the first check of the store. */
    public void start() {
        tiers.orElseThrow()
                .start()
                .thenApply(checked -> true)
                .toCompletableFuture()
                .completeOnTimeout(false, FIRST_CHECK_SECONDS, TimeUnit.SECONDS)
                .join();
    }

    /** Replication through the store; empty until the broker is created. */
    public Optional<Relay> relay() {
        return tiers.map(Tiers::relay);
    }

    /** What operators see and do; empty on a node without tiered storage. */
    public Optional<TierAdmin> admin() {
        return tiers.flatMap(Tiers::admin);
    }

    @Override
    public void close() {
        tiers.ifPresent(Tiers::close);
    }
}
