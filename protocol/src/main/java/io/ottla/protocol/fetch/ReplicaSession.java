package io.ottla.protocol.fetch;

import io.ottla.actors.partition.Partition;
import io.ottla.actors.reply.WakeUps;
import io.ottla.actors.time.Uptime;
import io.ottla.protocol.metrics.RackTraffic;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Predicate;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.FetchMetadata;
import org.jspecify.annotations.Nullable;

/**
 * The fetch session of a follower (KIP-227): the partitions that one stream of a node replicates from this one. A fetch costs what has changed, not
 * what there is: each partition reports itself when it shows something new.
 *
 * <p>A follower that was sent records of a partition gets no more of it until it names the partition again, with the offset it has now.
 * That bounds what is unacknowledged (safety rule R8), and lets it fetch on while one of its disks is slow: the next request may come
 * before the answer to the one that is parked, and ends it.
 *
 * <p>Lives on the event loop of the connection that opened it; partitions report from their own threads.
 */
public final class ReplicaSession {
    private final int id;
    private final long number;
    private final Predicate<FetchKey> exists;
    private final Map<FetchKey, ReplicaPlace> places = new HashMap<>();
    private final Queue<ReplicaPlace> changed = new ConcurrentLinkedQueue<>();
    private final Set<ReplicaPlace> deferred = new LinkedHashSet<>();
    private final Set<ReplicaPlace> passedOver = new LinkedHashSet<>();
    private volatile Follower follower;
    private volatile long heardAtMs;
    private int epoch;
    private boolean declinesStore;
    /** The heap for all partitions that the metadata did not have when they were added. */
    private long unknownBytes;

    private volatile @Nullable Runnable wake;

    /**
     * An empty session.
     *
     * @param id what the follower names it by
     * @param epoch the number of its first request
     * @param number rises with every session that the process opens
     * @param exists whether this node's metadata has a partition
     */
    public ReplicaSession(int id, int epoch, long number, Follower follower, Predicate<FetchKey> exists) {
        this.id = id;
        this.exists = exists;
        this.epoch = epoch;
        this.number = number;
        this.follower = follower;
    }

    /** What the follower names it by. */
    public int id() {
        return id;
    }

    /** Rises with every session that this node opens. */
    long number() {
        return number;
    }

    /** The follower as its last request named it. */
    public Follower follower() {
        return follower;
    }

    long heardAtMs() {
        return heardAtMs;
    }

    /** Whether the follower cannot load from the store at present. */
    boolean declinesStore() {
        return declinesStore;
    }

    /** How many partitions are in it. */
    public int size() {
        return places.size();
    }

    /** Takes a request in: NONE, and every partition that it names is looked at; or why it does not fit. A session that has
     * named too many partitions that do not exist is closed, and its follower opens a new one. */
    public Errors advance(Follower from, FetchRequestData request, short version, ReplicaReader reader) {
        if (unknownBytes > FetchSessions.MAX_SESSION_BYTES) {
            return Errors.FETCH_SESSION_ID_NOT_FOUND;
        }
        if (request.sessionEpoch() != epoch) {
            return Errors.INVALID_FETCH_SESSION_EPOCH;
        }
        epoch = FetchMetadata.nextEpoch(epoch);
        follower = from;
        heardAtMs = Uptime.ms();
        declinesStore = RelayFields.declines(request);
        for (FetchRequestData.ForgottenTopic topic : request.forgottenTopicsData()) {
            for (int partition : topic.partitions()) {
                forget(FetchKey.of(version, topic.topicId(), topic.topic(), partition));
            }
        }
        for (FetchRequestData.FetchTopic topic : request.topics()) {
            for (FetchRequestData.FetchPartition partition : topic.partitions()) {
                FetchKey key = FetchKey.of(version, topic.topicId(), topic.topic(), partition.partition());
                FetchPosition position = FetchPosition.of(key, partition);
                if (!places.containsKey(key) && !exists.test(key)) {
                    unknownBytes += key.sessionBytes();
                }
                if (unknownBytes > FetchSessions.MAX_SESSION_BYTES) {
                    close();
                    return Errors.FETCH_SESSION_ID_NOT_FOUND;
                }
                ReplicaPlace place = places.computeIfAbsent(key, _ -> new ReplicaPlace(this, position));
                place.moveTo(position, partition.logStartOffset());
                reader.moved(place, this);
                place.changed();
            }
        }
        return Errors.NONE;
    }

    private void forget(FetchKey key) {
        ReplicaPlace gone = places.remove(key);
        if (gone != null) {
            leave(gone);
        }
    }

    /** Nobody fetches this partition here any more; its leader must not count on the follower. A session of one fetch promised nothing. */
    private void leave(ReplicaPlace place) {
        if (id != FetchMetadata.INVALID_SESSION_ID) {
            place.handle().ifPresent(leader -> leader.tell(new Partition.FollowerLeft(follower.replica(), number)));
        }
        place.listenTo(null);
    }

    /** Calls back, on any thread, whenever a partition reports itself; never for null. */
    public void onChange(@Nullable Runnable callback) {
        wake = callback;
    }

    void enqueue(ReplicaPlace place) {
        changed.add(place);
        if (wake != null) {
            WakeUps.soon(this::wakeParked);
        }
    }

    private void wakeParked() {
        Runnable waiting = wake;
        if (waiting != null) {
            waiting.run();
        }
    }

    /**
     * Reads what has changed, as far as there is room in the answer. What finds no room comes first next time, so that none waits for ever
     * behind others that are always busy.
     */
    public void read(ReplicaReader reader, ReplicaAnswer answer) {
        List<ReplicaPlace> overdue = List.copyOf(passedOver);
        passedOver.clear();
        overdue.forEach(place -> read(place, reader, answer));
        for (int left = changed.size(); left > 0; left--) {
            ReplicaPlace place = changed.poll();
            if (place == null) {
                break;
            }
            place.dequeued();
            read(place, reader, answer);
        }
    }

    private void read(ReplicaPlace place, ReplicaReader reader, ReplicaAnswer answer) {
        FetchKey key = place.position().key();
        if (places.get(key) != place || place.owesPosition()) {
            return;
        }
        if (answer.budget().isSpent()) {
            passedOver.add(place);
            return;
        }
        answer.takeBack(key);
        // The first batch comes whole, however large: if even then there is none, it is not for want of room.
        boolean mayLackRoom = !answer.budget().firstBatchDue();
        reader.read(place, this, answer).ifPresent(read -> {
            if (read.isLoading()) {
                read.awaited().flatMap(PartitionRead.Awaited::load).ifPresent(load -> load.thenRun(place::changed));
            } else if (mayLackRoom && read.leavesAll(place.position().offset())) {
                passedOver.add(place);
            }
            if (read.bringsRecords() || read.isUrgent() || !place.knows(read.data())) {
                answer.add(read);
            }
        });
    }

    /** Whether partitions have records that found no room: the answer is full, and the next fetch is to come at once. */
    public boolean hasPassedOver() {
        return !passedOver.isEmpty();
    }

    /** Leaves a partition for the next fetch, because this answer is full. */
    void passOver(ReplicaPlace place) {
        passedOver.add(place);
    }

    /** Leaves a partition for a later fetch: it is held back. */
    void defer(ReplicaPlace place) {
        deferred.add(place);
    }

    /** Whether partitions are held back. */
    public boolean hasDeferred() {
        return !deferred.isEmpty();
    }

    /** Has another look at those that were held back. */
    public void resume() {
        deferred.forEach(ReplicaPlace::changed);
        deferred.clear();
    }

    /** What of a read the follower is told now. */
    public void tell(List<PartitionRead> news, RackTraffic traffic) {
        news.forEach(read -> place(read).ifPresent(place -> {
            place.tell(read);
            place.count(read, traffic);
        }));
    }

    private Optional<ReplicaPlace> place(PartitionRead read) {
        return Optional.ofNullable(places.get(read.key()));
    }

    /** Ends it: no partition reports itself any more. */
    public void close() {
        wake = null;
        places.values().forEach(this::leave);
        places.clear();
        changed.clear();
        passedOver.clear();
        deferred.clear();
    }
}
