package io.ottla.http.rest.member.state;

import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import org.apache.kafka.common.TopicPartition;

/**
 * Decides which records the client of a member has received. The evidence is a list's token, a stream's last event, or else the
 * fate of the connection. A method that returns offsets has taken the records from there on back, and the caller must seek to them.
 * Used by one thread.
 */
public final class ClientProgress {
    /** What a client sends that has received no list yet. */
    public static final String NO_TOKEN = "none";

    private enum Latest {
        NOTHING,
        LIST,
        STREAM
    }

    private final GivenOut given = new GivenOut();

    /** The records of the latest stream that its client has neither confirmed nor committed by name. */
    private final GivenOut streamed = new GivenOut();

    /** Partitions whose given-out records can no longer be committed, and have not come again. */
    private final Set<TopicPartition> dropped = new HashSet<>();

    /** Of the topics that records were taken from. Other threads read it. */
    private final Map<String, String> topicIds = new ConcurrentHashMap<>();

    private StreamWindow window = new StreamWindow();
    private Latest latest = Latest.NOTHING;
    private long streamLeft;

    /** What the client of the latest stream had received before it began. */
    private LastEvent receivedBefore = LastEvent.none();

    private String token = NO_TOKEN;
    private long listedNanos;

    /** Whether the latest list repeats one that was given up. */
    private boolean repeats;

    /** Whether the client says what it has received. The connection is then no evidence. */
    private boolean confirms;

    /** Whether the client's last records came from a former owner. */
    private boolean takenOver;

    public ClientProgress(boolean takenOver) {
        this.takenOver = takenOver;
    }

    /** The records that are given out and not committed. */
    public GivenOut given() {
        return given;
    }

    /** The id of a topic that records were given out of. Any thread may ask. */
    public Optional<String> topicId(String topic) {
        return Optional.ofNullable(topicIds.get(topic));
    }

    /** Records of a topic with this id are given out. */
    public void topicIs(String topic, String id) {
        topicIds.put(topic, id);
    }

    /** A record goes into the latest response. */
    public void gaveOut(TopicPartition partition, long offset) {
        given.add(partition, offset);
        dropped.remove(partition);
        takenOver = false;
    }

    /** A list is complete. The client confirms it by this token. */
    public void listed(String listToken, long nowNanos) {
        latest = Latest.LIST;
        token = listToken;
        listedNanos = nowNanos;
    }

    /** The token of the latest list. */
    public String token() {
        return token;
    }

    /** The client has received the list with this token, and no later one. */
    public void received(String lastToken) {
        confirms = true;
        if (latest == Latest.LIST && lastToken.equals(token)) {
            given.confirm(given.next());
        }
    }

    /**
     * A read that has arrived before the latest list was made shows that the client has given that list up. A list is given up only
     * once, so that a client whose reads always overlap makes progress.
     */
    public Map<TopicPartition, Long> nextReadArrivedAt(long nanos) {
        repeats = latest == Latest.LIST
                && !repeats
                && nanos - listedNanos < 0
                && !given.unconfirmed().isEmpty();
        return repeats ? takeBackUnconfirmed() : Map.of();
    }

    /** The client names its last event. An automatic commit may have passed records of that stream that lay unread in a socket. */
    public Map<TopicPartition, Long> resumesBehind(LastEvent event) {
        confirm(event);
        Map<TopicPartition, Long> unread = streamed.unconfirmed();
        given.forget(unread.keySet());
        unread.forEach(this::receivedUpTo);
        return unread;
    }

    /** A stream begins at the first uncommitted record, and ends after so many. Call {@link #settle} first. */
    public Map<TopicPartition, Long> beginStream(long limit, LastEvent received) {
        latest = Latest.STREAM;
        streamLeft = limit;
        receivedBefore = new LastEvent(new HashMap<>(received.next()), received.topicIds());
        return takeBack(given.first());
    }

    /** How many records the latest response may still give out. */
    public long streamLeft() {
        return latest == Latest.STREAM ? streamLeft : 0;
    }

    /**
     * Where the client has read on to, if that lies behind a stream's first record of the partition. After a rebalance or takeover
     * only the client knows it. An offset of an earlier topic of that name is ignored.
     */
    public OptionalLong receivedBeyond(TopicPartition partition, long offset) {
        Long next = receivedBefore.next().remove(partition);
        return next == null || next <= offset || receivedBefore.isOfAnother(partition.topic(), topicIds)
                ? OptionalLong.empty()
                : OptionalLong.of(next);
    }

    /** The client has the records of the partition below this offset. */
    public void receivedUpTo(TopicPartition partition, long next) {
        given.add(partition, next - 1);
        given.confirm(Map.of(partition, next));
    }

    /** A record that was given out goes into the stream. */
    public void streamed(TopicPartition partition, long offset) {
        streamed.add(partition, offset);
        streamLeft--;
    }

    /** The stream has got so many more bytes; see {@link StreamWindow}. */
    public void written(long bytes, long nowNanos, boolean caughtUp) {
        given.confirm(window.written(bytes, given.next(), nowNanos, caughtUp));
    }

    /** The client has received the records up to an event. */
    public void confirm(LastEvent event) {
        given.confirm(event.offsetsIn(topicIds));
        streamed.confirm(event.offsetsIn(topicIds));
    }

    /** Whether the event covers records that this member has lost to a rebalance, or that a former owner gave out. */
    public boolean isLost(LastEvent event) {
        return hasLostRecords()
                && !given.next().keySet().containsAll(event.offsetsIn(topicIds).keySet());
    }

    /**
     * Ends the latest response, and takes back what the client may lack of it.
     *
     * @param wasSent whether the whole response has left the node without a sign of trouble; it may wait for that
     */
    public Map<TopicPartition, Long> settle(BooleanSupplier wasSent) {
        boolean connectionTells = latest == Latest.LIST ? !confirms : latest == Latest.STREAM && streamLeft == 0;
        if (connectionTells && !given.unconfirmed().isEmpty() && wasSent.getAsBoolean()) {
            given.confirm(given.next());
        }
        latest = Latest.NOTHING;
        streamed.clear();
        return takeBackUnconfirmed();
    }

    /** The records that the client may lack count as not given out. */
    public Map<TopicPartition, Long> takeBackUnconfirmed() {
        return takeBack(given.unconfirmed());
    }

    private Map<TopicPartition, Long> takeBack(Map<TopicPartition, Long> offsets) {
        offsets.forEach(given::takeBack);
        window = new StreamWindow();
        return offsets;
    }

    /** The group has this offset. If the client has named it, no later event takes it back. */
    public void committed(TopicPartition partition, long offset, boolean named) {
        dropped.remove(partition);
        given.committed(partition, offset);
        if (named) {
            streamed.committed(partition, offset);
        }
    }

    /** The group has refused a commit, because it rebalances. The records come again. */
    public void commitRefused() {
        dropped.addAll(given.committable().keySet());
    }

    /** Whether the client may have records that this member cannot commit. */
    public boolean hasLostRecords() {
        return takenOver || !dropped.isEmpty();
    }

    /** The client is told of those records. */
    public void toldOfLostRecords() {
        takenOver = false;
        dropped.clear();
    }

    /** The member has lost these partitions, and still reads these topics. */
    public void revoked(Collection<TopicPartition> partitions, Set<String> keptTopics) {
        given.first().keySet().stream().filter(partitions::contains).forEach(dropped::add);
        streamed.forget(partitions);
        topicIds.keySet().retainAll(keptTopics);
        sought(partitions);
    }

    /** The client reads these partitions elsewhere from now on. */
    public void sought(Collection<TopicPartition> partitions) {
        given.forget(partitions);
        window = new StreamWindow();
    }

    /** The client has changed its subscription or assignment. */
    public void resubscribed() {
        given.clear();
        dropped.clear();
    }
}
