package io.ottla.protocol.outbound;

import io.ottla.protocol.outbound.connection.KafkaConnector;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The connector of a link, which follows renewed stores and secrets, and keeps the loaded ones while those are unusable. Not thread-safe. */
final class SourceConnector implements AutoCloseable {
    /** A new connection reads key stores again that are older than this. If no other is open, it reads the login's secrets too. */
    static final long RELOAD_AFTER_MS = 30_000;

    private static final Logger LOG = LoggerFactory.getLogger(SourceConnector.class);

    private final String link;
    private final Supplier<Map<String, String>> settings;
    private @Nullable KafkaConnector connector;
    private long loadedAtMs;
    private long storesReadAtMs;

    SourceConnector(String link, Supplier<Map<String, String>> settings) {
        this.link = link;
        this.settings = settings;
    }

    /**
     * The connector for a new connection. Blocks, and throws if none could ever be loaded.
     *
     * @param inUse whether a connection is open, whose login must go on
     */
    KafkaConnector current(long nowMs, boolean inUse) {
        KafkaConnector loaded = connector;
        if (loaded == null) {
            return load(nowMs);
        }
        try {
            if (!inUse && nowMs - loadedAtMs > RELOAD_AFTER_MS) {
                loadedAtMs = nowMs;
                storesReadAtMs = nowMs;
                KafkaConnector next = load(nowMs);
                loaded.close();
                return next;
            }
            if (nowMs - storesReadAtMs > RELOAD_AFTER_MS) {
                // A connection that stays open must not keep an expired certificate in use for the others.
                storesReadAtMs = nowMs;
                connector = loaded.withTlsOf(settings.get());
                return connector;
            }
        } catch (RuntimeException unusable) {
            // A config provider's message may quote a secret.
            LOG.warn("Link {} cannot read its stores or secrets again, and keeps the loaded ones", link);
        }
        return loaded;
    }

    private KafkaConnector load(long nowMs) {
        connector = KafkaConnector.of(settings.get());
        loadedAtMs = nowMs;
        storesReadAtMs = nowMs;
        return connector;
    }

    @Override
    public void close() {
        if (connector != null) {
            connector.close();
            connector = null;
        }
    }
}
