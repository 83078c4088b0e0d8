package io.ottla.streamsnode.host;

import akka.http.javadsl.model.ContentTypes;
import akka.http.javadsl.model.HttpEntities;
import akka.http.javadsl.model.HttpResponse;
import akka.stream.javadsl.Source;
import akka.util.ByteString;
import io.ottla.streams.runtime.query.HostedInstance;
import io.ottla.streamsnode.wire.StoreQuery;
import io.ottla.web.endpoint.HttpError;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import org.apache.kafka.clients.consumer.Consumer;

/** Streams the changes of stores as JSON lines. A feed reads the changelog, so a slow client never holds up a task. */
final class ChangeFeeds {
    private static final int MAX_FEEDS = 16;
    private static final Duration KEEP_ALIVE = Duration.ofSeconds(1);

    private final Semaphore free = new Semaphore(MAX_FEEDS);
    private final ClassLoader application;

    ChangeFeeds(ClassLoader application) {
        this.application = application;
    }

    HttpResponse open(List<HostedInstance> instances, String name, StoreQuery query) {
        if (free.availablePermits() == 0) {
            throw full();
        }
        for (HostedInstance instance : instances) {
            Optional<HostedInstance.Store> store =
                    instance.store(name).filter(found -> !found.copies().isEmpty());
            if (store.isPresent()) {
                if (!store.get().logged()) {
                    throw HttpError.of(
                            400,
                            "Store " + name + " has no changelog of its own; enable its logging, or query it instead");
                }
                return response(instance, new ChangeFeed(store.get(), query));
            }
        }
        throw HttpError.of(503, "Store " + name + " is moving; retry");
    }

    private HttpResponse response(HostedInstance instance, ChangeFeed feed) {
        var lines = Source.<ByteString, Consumer<byte[], byte[]>>unfoldResource(
                () -> acquire(instance),
                consumer -> instance.state().isRunningOrRebalancing()
                        ? Optional.of(ByteString.fromString(
                                ContextLoader.<String>call(application, () -> feed.poll(consumer, KEEP_ALIVE))))
                        : Optional.empty(),
                consumer -> {
                    free.release();
                    consumer.close();
                });
        return HttpResponse.create()
                .withEntity(HttpEntities.createChunked(ContentTypes.parse("application/x-ndjson"), lines));
    }

    private Consumer<byte[], byte[]> acquire(HostedInstance instance) {
        Consumer<byte[], byte[]> consumer = ContextLoader.call(application, instance::newChangelogConsumer);
        if (!free.tryAcquire()) {
            consumer.close();
            throw full();
        }
        return consumer;
    }

    private static HttpError full() {
        return HttpError.of(
                503, "The application's process already serves " + MAX_FEEDS + " change streams; close one");
    }
}
