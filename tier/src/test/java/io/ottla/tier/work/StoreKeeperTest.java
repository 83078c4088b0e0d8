package io.ottla.tier.work;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.ottla.actors.metadata.MetadataEvent;
import io.ottla.actors.metadata.MetadataImage;
import io.ottla.actors.metadata.MetadataReplay;
import io.ottla.actors.remote.NodeAddress;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

class StoreKeeperTest {
    private static final MetadataImage IMAGE = MetadataReplay.replay(
            MetadataImage.EMPTY,
            List.of(
                    new MetadataEvent.FeatureChanged("ottla.version", 3),
                    new MetadataEvent.BrokerRegistered(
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
