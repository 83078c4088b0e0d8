package io.ottla.protocol.fetch;

import io.ottla.actors.metadata.MetadataImage;
import io.ottla.actors.partition.PartitionHandle;
import io.ottla.actors.partition.readers.FollowerSession;
import io.ottla.protocol.Broker;
import io.ottla.protocol.metrics.RackTraffic;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.kafka.common.message.FetchResponseData;
import org.jspecify.annotations.Nullable;

/**
 * One partition in a follower's session: its fetch position and the state last sent.
 *
 * <p>Belongs to the session's event loop; others call only the methods of {@link FollowerSession}.
 */
final class ReplicaPlace implements FollowerSession {
    private static final long NOTHING_TOLD = -1;
    private static final int REFUSALS_OF_DAMAGE = 2;

    private final ReplicaSession session;
    private final AtomicBoolean queued = new AtomicBoolean();
    private FetchPosition position;
    private volatile long logStartOffset;
    private @Nullable PartitionHandle handle;
    private boolean owesPosition;
    private boolean unreported;
    private boolean sentRecords;
    private boolean sentPointers;
    private int refusals;
    private Crossing crossing = Crossing.NONE;
    private Crossing usualCrossing = Crossing.NONE;
    private long crossingAsOf = -1;
    private long cutTo = -1;
    private long toldHighWatermark = NOTHING_TOLD;
    private long toldLogStart = NOTHING_TOLD;

    ReplicaPlace(ReplicaSession session, FetchPosition position) {
        this.session = session;
        this.position = position;
    }

    FetchPosition position() {
        return position;
    }

    @Override
    public long logStartOffset() {
        return logStartOffset;
    }

    Optional<PartitionHandle> handle() {
        return Optional.ofNullable(handle);
    }

    /** The follower has said where it reads on. */
    void moveTo(FetchPosition next, long followersLogStart) {
        boolean isRefused = sentRecords && next.offset() == position.offset() && next.maxBytes() != Follower.NO_ROOM;
        refusals = isRefused ? refusals + 1 : 0;
        if (next.offset() < position.offset()) {
            refusals = next.offset() == cutTo ? REFUSALS_OF_DAMAGE : 0;
            cutTo = next.offset();
        }
        sentRecords = false;
        sentPointers = false;
        position = next;
        logStartOffset = followersLogStart;
        owesPosition = false;
        unreported = true;
        // Without room it fetches only to learn the log start. It takes none from an error, or while it waits for its
        // disk.
        if (next.maxBytes() == Follower.NO_ROOM || followersLogStart < toldLogStart) {
            toldLogStart = NOTHING_TOLD;
        }
    }

    /** Whether the follower has asked again and again for records that it was sent. It does so when their checksum, offsets or epoch are wrong. */
    boolean refusesRecords() {
        return refusals >= REFUSALS_OF_DAMAGE;
    }

    /** How the records go at present. {@link #count} goes by the last answer. */
    Crossing crossing(Broker broker) {
        MetadataImage image = broker.metadata().image();
        if (handle != null && image.sequenceNr() != crossingAsOf) {
            crossingAsOf = image.sequenceNr();
            usualCrossing = Crossing.of(image, broker.settings().get(), handle, broker.nodeId(), follower());
        }
        crossing = usualCrossing == Crossing.STORE && isUrgent() ? Crossing.URGENT : usualCrossing;
        return crossing;
    }

    /** Whether the leader has yet to be told where the follower is. */
    boolean isUnreported() {
        return unreported;
    }

    void reported() {
        unreported = false;
    }

    /** Hears of every view that this replica publishes; of none for null. */
    void listenTo(@Nullable PartitionHandle next) {
        if (next != handle) {
            if (handle != null) {
                handle.unlisten(this);
            }
            handle = next;
            crossingAsOf = -1;
            if (next != null) {
                next.listen(this);
            }
        }
    }

    /** The replica shows something new, or the follower has moved. Any thread. */
    @Override
    public void changed() {
        if (queued.compareAndSet(false, true)) {
            session.enqueue(this);
        }
    }

    @Override
    public int follower() {
        return session.follower().replica();
    }

    @Override
    public long heardAtMs() {
        return session.heardAtMs();
    }

    /** Is about to be looked at: what changes from now on counts anew. */
    void dequeued() {
        queued.set(false);
    }

    /**
     * Whether it was sent records, or an error, and has not said since where it is: nothing is for it until then. Records that have become urgent
     * overtake their pointers.
     */
    boolean owesPosition() {
        return owesPosition && !(sentPointers && isUrgent());
    }

    private boolean isUrgent() {
        return handle != null && handle.isUrgentAt(position.offset());
    }

    /** Whether the follower knows the watermark and the start of the log in this answer. */
    boolean knows(FetchResponseData.PartitionData data) {
        return data.highWatermark() == toldHighWatermark && data.logStartOffset() == toldLogStart;
    }

    /** Counts what the follower is being sent. */
    void count(PartitionRead read, RackTraffic traffic) {
        crossing.count(read, traffic);
    }

    /** The follower is being told this. */
    void tell(PartitionRead read) {
        sentRecords = read.bringsRecords();
        sentPointers = !read.pointers().isEmpty();
        owesPosition = sentRecords || read.isUrgent();
        // A follower takes no watermark from an error, or from an answer that makes it cut.
        toldHighWatermark = read.isUrgent() ? NOTHING_TOLD : read.data().highWatermark();
        toldLogStart = read.data().logStartOffset();
    }
}
