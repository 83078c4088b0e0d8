package io.ottla.http.rest.stream.feed;

import akka.stream.Attributes;
import akka.stream.Outlet;
import akka.stream.SourceShape;
import akka.stream.stage.AbstractOutHandler;
import akka.stream.stage.AsyncCallback;
import akka.stream.stage.GraphStage;
import akka.stream.stage.GraphStageLogic;
import akka.stream.stage.TimerGraphStageLogic;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** Adapts a feed to a source that emits the buffered records, a few dozen KiB at a time and no faster than the quota allows. */
final class FeedSource extends GraphStage<SourceShape<Batch>> {
    private static final long CHUNK_BYTES = 64 << 10;
    private static final String QUOTA = "quota";
    private static final String PROGRESS = "progress";

    /** How often a stream without records passes on how far it has got. */
    private static final Duration PROGRESS_INTERVAL = Duration.ofSeconds(5);

    /** After so many intervals without a batch, an empty one is sent. */
    private static final int QUIET_INTERVALS = 3;

    /** About what a partition adds to the position that each record may carry. */
    private static final int POSITION_BYTES = 4;

    private final Feed feed;
    private final Runnable begin;
    private final long extraBytes;
    private final Outlet<Batch> out = Outlet.create("records");

    /**
     * A source that runs once.
     *
     * @param begin has the feed read, once somebody listens to it
     */
    FeedSource(Feed feed, Runnable begin) {
        this.feed = feed;
        this.begin = begin;
        this.extraBytes = (long) POSITION_BYTES * feed.cursors().size();
    }

    @Override
    public SourceShape<Batch> shape() {
        return SourceShape.of(out);
    }

    @Override
    public GraphStageLogic createLogic(Attributes attributes) {
        return new TimerGraphStageLogic(shape()) {
            // What waits for the caller's quota.
            private @Nullable Batch delayed;

            private int quietIntervals;

            @Override
            public void onTimer(Object key) {
                Batch due = delayed;
                quietIntervals += key.equals(PROGRESS) ? 1 : 0;
                if (due == null) {
                    giveOut();
                } else if (key.equals(QUOTA)) {
                    delayed = null;
                    push(out, due);
                }
            }

            @Override
            public void preStart() {
                AsyncCallback<Boolean> told = createAsyncCallback(ignored -> giveOut());
                feed.listen(() -> told.invoke(true));
                scheduleWithFixedDelay(PROGRESS, PROGRESS_INTERVAL, PROGRESS_INTERVAL);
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
                    Feed.Taken taken = feed.take(CHUNK_BYTES, extraBytes);
                    Batch batch = taken.batch();
                    long delayMs = feed.charge(taken);
                    if (delayMs > 0) {
                        delayed = batch.isEmpty() ? null : batch;
                        scheduleOnce(QUOTA, Duration.ofMillis(delayMs));
                    } else if (!batch.isEmpty() || quietIntervals >= QUIET_INTERVALS) {
                        quietIntervals = 0;
                        push(out, batch);
                    } else if (feed.isExhausted()) {
                        feed.failure().ifPresentOrElse(this::failStage, () -> complete(out));
                    }
                }
            }
        };
    }
}
