package io.ottla.tier.work;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.ottla.actors.config.BrokerSettings;
import io.ottla.actors.metadata.MetadataEvent;
import io.ottla.actors.metadata.MetadataImage;
import io.ottla.actors.metadata.MetadataReplay;
import io.ottla.actors.metadata.tier.TierEvent;
import io.ottla.actors.remote.NodeAddress;
import io.ottla.tier.format.Keyring;
import io.ottla.tier.format.Keys;
import io.ottla.tier.read.IndexCache;
import io.ottla.tier.state.Blockage;
import io.ottla.tier.store.DirectoryStore;
import io.ottla.tier.store.ObjectStore;
import io.ottla.tier.store.StoreException;
import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

class StoreKeeperTest {
    private static final MetadataImage IMAGE = MetadataReplay.replay(
            MetadataImage.EMPTY,
            List.of(new MetadataEvent.BrokerRegistered(
                    1,
                    new UUID(1, 1),
                    "host",
                    9092,
                    Optional.empty(),
                    NodeAddress.UNKNOWN,
                    new UUID(0, 1),
                    List.of())));

    private long nowMs;

    /** Its jobs never end. */
    private final WorkerHost host = (WorkerHost) Proxy.newProxyInstance(
            getClass().getClassLoader(),
            new Class<?>[] {WorkerHost.class},
            (proxy, method, arguments) -> switch (method.getName()) {
                case "nodeId" -> 1;
                case "image" -> IMAGE;
                case "uptimeMs" -> nowMs;
                default -> null;
            });

    private final MetadataImage bound =
            MetadataReplay.replay(IMAGE, new MetadataEvent.TiersChanged(List.of(new TierEvent.StoreBound("id"))));

    /** Its jobs run at once, and the controller never answers. */
    private final WorkerHost prompt = proxy(WorkerHost.class, (proxy, method, arguments) -> switch (method.getName()) {
        case "image" -> bound;
        case "settings" -> BrokerSettings.of(Map.of());
        case "execute", "after" -> {
            ((Runnable) arguments[1]).run();
            yield null;
        }
        case "ask" -> new CompletableFuture<>();
        default -> method.invoke(host, arguments);
    });

    private final StoreException denied = new StoreException(StoreException.Kind.REFUSED, "access denied");
    private boolean readOnly;

    @TempDir
    Path folder;

    private StoreKeeper keeperOfFolder() throws IOException {
        ObjectStore directory = new DirectoryStore(folder);
        ObjectStore store = proxy(ObjectStore.class, (proxy, method, arguments) -> {
            if (readOnly && method.getName().equals("put")) {
                throw denied;
            }
            return method.invoke(directory, arguments);
        });
        StoreBinding binding = new StoreBinding(
                priority -> store, ms -> {}, new Keys("c"), () -> bound, new IndexCache(() -> 0), Keyring.NONE);
        binding.mark("id");
        return new StoreKeeper(prompt, binding, new Commits(prompt), () -> 1);
    }

    @Test
    void aStoreThatMayOnlyBeReadIsTroubleUntilItTakesWritesAgain() throws IOException {
        StoreKeeper keeper = keeperOfFolder();

        readOnly = true;
        keeper.failed(denied);
        for (; nowMs < 120_000; nowMs += 10_000) {
            keeper.tend();
            assertThat(keeper.trouble().map(Blockage::text)).contains("access denied");
        }
        readOnly = false;
        nowMs += 60_000;
        keeper.tend();

        assertThat(keeper.isUsable()).isTrue();
        assertThat(folder.resolve("c").toFile().list()).containsExactly("store-id");
    }

    @Test
    void aFailedDeletionIsNoTroubleOnceItsWorkHasGoneToAnotherNode() throws IOException {
        StoreKeeper keeper = keeperOfFolder();
        Janitor janitor = new Janitor(new Shared(prompt, null, keeper, null, null));
        janitor.failed(denied);
        janitor.sweeping(1);
        nowMs = 120_000;
        keeper.tend();
        janitor.tend();
        assertThat(janitor.trouble()).isPresent();

        janitor.sweeping(-1);
        janitor.tend();

        assertThat(janitor.trouble()).isEmpty();
    }

    private <T> T proxy(Class<T> type, InvocationHandler handler) {
        return type.cast(Proxy.newProxyInstance(getClass().getClassLoader(), new Class<?>[] {type}, handler));
    }

    @Test
    void aStoreThatHangsAtTheStartIsLoggedOnce() {
        Logger logger = (Logger) LoggerFactory.getLogger(StoreKeeper.class);
        ListAppender<ILoggingEvent> log = new ListAppender<>();
        log.start();
        logger.addAppender(log);
        logger.setLevel(Level.WARN);
        try {
            StoreKeeper keeper = new StoreKeeper(host, null, new Commits(host), () -> 1);
            for (nowMs = 0; nowMs < 20_000; nowMs += 200) {
                keeper.tend();
            }
        } finally {
            logger.detachAppender(log);
            logger.setLevel(null);
        }

        assertThat(log.list)
                .extracting(ILoggingEvent::getFormattedMessage)
                .containsOnlyOnce(
                        "tiered storage cannot be used: the store or the controller has not answered for 15 s");
    }
}
