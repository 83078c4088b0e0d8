package io.ottla.protocol.outbound;

import io.ottla.actors.partition.LeaderFeed;
import io.ottla.actors.partition.Partition;
import io.ottla.actors.partition.PartitionHandle;
import io.ottla.actors.partition.state.FetchFrom;
import io.ottla.actors.partition.state.FetchTrouble;
import io.ottla.limits.retry.Backoff;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.apache.kafka.common.TopicIdPartition;
import org.jspecify.annotations.Nullable;

/**
 * One follower's place in the stream to its leader's node.
 *
 * <p>The follower leaves its wishes from its own thread, of which only the newest counts. Any thread may read its trouble.
 * Everything else belongs to the stream.
 */
final class FollowedPartition implements LeaderFeed {
    private static final long NOT_HANDED_OVER = Long.MAX_VALUE;

    private final Consumer<FollowedPartition> wished;
    private final Supplier<Optional<FetchTrouble>> connectionTrouble;
    private final PartitionHandle follower;
    private final int leaderEpoch;
    private final AtomicReference<@Nullable Wish> wish = new AtomicReference<>();
    private final AtomicLong answersReceived = new AtomicLong();

    private volatile @Nullable FetchTrouble refusal;
    private volatile long handedOverMs = NOT_HANDED_OVER;
    private volatile long withdrawnAnswer;

    private State state = State.SILENT;
    private @Nullable FetchFrom from;
    private long answersSent;
    private long namedIn;
    private long loads;

    /** Gives back the memory of the records that the follower has been handed. */
    private @Nullable Runnable memory;

    private long retryAtMs;
    private long pauseMs;

    /** Where a place stands between the follower and the leader. */
    enum State {
        /** The follower has not said yet where it reads on. */
        SILENT,
        /** It has; the leader is to be told. */
        CHANGED,
        /** The leader knows. */
        ASKED,
        /** The leader has sent pointers, and their records are being loaded from the store. */
        LOADING,
        /** The follower has got records, and is appending them. */
        APPENDING,
        /** It has appended them, and its disk takes its time. */
        FORCING,
        /** The leader, or the follower, had an error: it is asked again after a pause. */
        PAUSED
    }

    /** What a follower wants. */
    enum Kind {
        FETCH,
        FETCH_LATER,
        WAIT_FOR_DISK,
        CLOSE
    }

    /** A call of the follower, with its fetch position if it has one, and the number of answers it had received by then. */
    record Wish(Kind kind, @Nullable FetchFrom from, long answersReceived) {}

    /** A place whose follower has said nothing yet; {@code wished} is told, on its thread, when it has. */
    FollowedPartition(
            Consumer<FollowedPartition> wished,
            Supplier<Optional<FetchTrouble>> connectionTrouble,
            PartitionHandle follower,
            int leaderEpoch) {
        this.wished = wished;
        this.connectionTrouble = connectionTrouble;
        this.follower = follower;
        this.leaderEpoch = leaderEpoch;
    }

    /** Whether the follower's last fetch reached the leader's high watermark. */
    boolean hasCaughtUp() {
        return follower.followerLag() == 0;
    }

    @Override
    public boolean answerReceived() {
        return answersReceived.incrementAndGet() != withdrawnAnswer;
    }

    @Override
    public void fetch(FetchFrom next) {
        leave(Kind.FETCH, next);
    }

    @Override
    public void fetchLater(FetchFrom next) {
        leave(Kind.FETCH_LATER, next);
    }

    @Override
    public void waitForDisk() {
        leave(Kind.WAIT_FOR_DISK, null);
    }

    @Override
    public void close() {
        leave(Kind.CLOSE, null);
    }

    @Override
    public @Nullable FetchTrouble trouble() {
        long sinceMs = handedOverMs;
        FetchTrouble disk = sinceMs == NOT_HANDED_OVER
                ? null
                : new FetchTrouble(sinceMs, "this node's disk has not taken the last records yet");
        return FetchTrouble.older(
                FetchTrouble.older(refusal, disk), connectionTrouble.get().orElse(null));
    }

    /** The leader has answered with an error. */
    void refused(String reason, long nowMs) {
        refusal = FetchTrouble.continuing(refusal, nowMs, reason);
    }

    /** The leader has taken a fetch without an error. */
    void served() {
        refusal = null;
    }

    private void leave(Kind kind, @Nullable FetchFrom next) {
        if (wish.getAndSet(new Wish(kind, next, answersReceived.get())) == null) {
            wished.accept(this);
        }
    }

    /** Takes the newest wish; nothing new is left until the next. */
    Optional<Wish> takeWish() {
        return Optional.ofNullable(wish.getAndSet(null));
    }

    /** Whether the follower made this call before it received the records that it was sent last. It calls again after appending them. */
    boolean isStale(Wish call) {
        return state == State.APPENDING && call.answersReceived() < answersSent;
    }

    TopicIdPartition id() {
        return follower.id();
    }

    int leaderEpoch() {
        return leaderEpoch;
    }

    State state() {
        return state;
    }

    /** Where the follower reads on; it must have said so. */
    FetchFrom from() {
        if (from == null) {
            throw new IllegalStateException(id() + " is to be fetched, but has not said from where");
        }
        return from;
    }

    void changedTo(FetchFrom next) {
        from = next;
        handedOverMs = NOT_HANDED_OVER;
        state = State.CHANGED;
        releaseMemory();
    }

    void forcing() {
        state = State.FORCING;
        releaseMemory();
    }

    /** The connection is new: what the leader was told before is forgotten. */
    void askAgain() {
        if (state == State.ASKED || state == State.PAUSED) {
            state = State.CHANGED;
        }
    }

    void asked(long request) {
        namedIn = request;
        state = State.ASKED;
    }

    /** Whether an answer to this request is about the offset that the follower has now. The leader may overtake a load. */
    boolean awaits(long request) {
        return (state == State.ASKED || state == State.LOADING) && request >= namedIn;
    }

    /** Returns the ticket of the load. */
    long loading() {
        state = State.LOADING;
        return ++loads;
    }

    /** Whether the follower still wants this load's records. */
    boolean isLoading(long ticket) {
        return state == State.LOADING && ticket == loads;
    }

    /** Hands records, or an error, to the follower, who has to say where to go on. */
    void answer(Partition.FromLeader answer, Runnable release, long nowMs) {
        state = State.APPENDING;
        handedOverMs = nowMs;
        memory = release;
        answersSent++;
        follower.tell(answer);
    }

    /** Records that wait for a stalled directory hold memory that the other directories need (safety rule M11). */
    void withdrawIfStalled() {
        if (memory != null && follower.isStalled()) {
            // Each side writes before it reads, so the follower never reads a released frame.
            withdrawnAnswer = answersSent;
            if (answersReceived.get() < answersSent) {
                releaseMemory();
            }
        }
    }

    /** Tells the follower the leader's watermark and log start, while it waits for records. */
    void inform(Partition.FromLeader answer) {
        pauseMs = 0;
        answersSent++;
        follower.tell(answer);
    }

    /** The follower could use what it got: the next pause is a short one. */
    void progressed() {
        pauseMs = 0;
    }

    /** Asks again after a pause, each longer than the one before. */
    void pause(long nowMs, Backoff backoff) {
        pauseMs = backoff.nextMs(pauseMs);
        retryAtMs = nowMs + pauseMs;
        state = State.PAUSED;
        releaseMemory();
    }

    /** Is held back until then. */
    void holdUntil(long untilMs) {
        retryAtMs = untilMs;
        state = State.PAUSED;
    }

    long retryAtMs() {
        return retryAtMs;
    }

    void closed() {
        state = State.SILENT;
        releaseMemory();
    }

    private void releaseMemory() {
        Runnable held = memory;
        if (held != null) {
            memory = null;
            held.run();
        }
    }
}
