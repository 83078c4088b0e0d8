package io.ottla.http.rest.stream;

import akka.stream.Attributes;
import akka.stream.Outlet;
import akka.stream.SourceShape;
import akka.stream.stage.AbstractOutHandler;
import akka.stream.stage.AsyncCallback;
import akka.stream.stage.GraphStage;
import akka.stream.stage.GraphStageLogic;
import akka.stream.stage.TimerGraphStageLogic;
import java.time.Duration;
import java.util.List;
import org.apache.kafka.clients.consumer.ConsumerRecord;

/** Adapts a feed to a source that emits the buffered records, a few dozen KiB at a time and no faster than the quota allows. */
final class FeedSource extends GraphStage<SourceShape<List<ConsumerRecord<byte[], byte[]>>>> {
    private static final long CHUNK_BYTES = 64 << 10;
    private static final String QUOTA = "quota";

    private final Feed feed;
    private final Runnable begin;
    private final Outlet<List<ConsumerRecord<byte[], byte[]>>> out = Outlet.create("records");

    /**
     * A source that runs once.
     *
     * @param begin has the feed read, once somebody listens to it
     */
    FeedSource(Feed feed, Runnable begin) {
        this.feed = feed;
        this.begin = begin;
    }

    @Override
    public SourceShape<List<ConsumerRecord<byte[], byte[]>>> shape() {
        return SourceShape.of(out);
    }

    @Override
    public GraphStageLogic createLogic(Attributes attributes) {
        return new TimerGraphStageLogic(shape()) {
            /** What waits for the caller's quota. */
            private List<ConsumerRecord<byte[], byte[]>> delayed = List.of();

            @Override
            public void onTimer(Object key) {
                if (delayed.isEmpty()) {
                    giveOut();
                } else {
                    push(out, delayed);
                    delayed = List.of();
                }
            }

            @Override
            public void preStart() {
                AsyncCallback<Boolean> told = createAsyncCallback(ignored -> giveOut());
                feed.listen(() -> told.invoke(true));
                begin.run();
            }

            @Override
            public void postStop() {
                feed.close();
            }

            {
                setHandler(out, new AbstractOutHandler() {
                    @Override
                    public void onPull() {
                        giveOut();
                    }
                });
            }

            private void giveOut() {
                if (isAvailable(out) && !isTimerActive(QUOTA)) {
                    Feed.Taken taken = feed.take(CHUNK_BYTES);
                    List<ConsumerRecord<byte[], byte[]>> records = taken.records();
                    long delayMs = feed.charge(taken);
                    if (delayMs > 0) {
                        delayed = records;
                        scheduleOnce(QUOTA, Duration.ofMillis(delayMs));
                    } else if (!records.isEmpty()) {
                        push(out, records);
                    } else if (feed.isExhausted()) {
                        feed.failure().ifPresentOrElse(this::failStage, () -> complete(out));
                    }
                }
            }
        };
    }
}
