package io.ottla.connect.node;

import static io.ottla.clients.KafkaResults.result;

import io.ottla.clients.ClusterClients;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.function.Supplier;
import org.apache.kafka.clients.admin.Admin;
import org.jspecify.annotations.Nullable;

/** Finds out whether Connect's {@code bootstrap.servers} lead to the node's own cluster. Only its id can tell. Thread-safe. */
final class NamedCluster {
    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    private final String ownId;
    private final CountDownLatch known;
    private volatile @Nullable String id;

    NamedCluster(boolean isNamed, String ownId) {
        this.ownId = ownId;
        known = new CountDownLatch(isNamed ? 1 : 0);
        id = isNamed ? null : ownId;
    }

    /** Asks for the id. Blocks. */
    void ask(Supplier<ClusterClients> connect) {
        try (ClusterClients clients = connect.get();
                Admin admin = clients.admin("ottla-connect-topics", TIMEOUT)) {
            id = result(admin.describeCluster().clusterId());
        }
        known.countDown();
    }

    Optional<String> id() {
        return Optional.ofNullable(id);
    }

    boolean isKnown() {
        return known.getCount() == 0;
    }

    /** Opens once the id is known. */
    CountDownLatch known() {
        return known;
    }

    /** True until the id is known. */
    boolean isForeign() {
        return !ownId.equals(id);
    }
}
