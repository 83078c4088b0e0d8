package io.ottla.http.rest.member;

import static io.ottla.clients.KafkaResults.result;

import io.ottla.clients.CompactedTopic;
import io.ottla.clients.TopicFollower;
import io.ottla.clients.TopicState;
import io.ottla.http.rest.member.state.LargeDescriptors;
import io.ottla.http.rest.member.state.MemberDescriptor;
import io.ottla.http.rest.member.state.MemberId;
import io.ottla.http.rest.member.state.MemberTable;
import io.ottla.http.rest.settings.RestSettings;
import io.ottla.limits.fairness.LimitRefusals;
import io.ottla.limits.heap.HeapShare;
import io.ottla.web.Futures;
import io.ottla.web.endpoint.HttpError;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListTopicsOptions;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Which node owns which member, as the compacted topic of descriptors says. Starts reading at first use. Thread-safe. */
final class MemberDirectory implements TopicState.Builder, AutoCloseable {
    static final String TOPIC = "_ottla_rest_members";

    private static final Logger log = LoggerFactory.getLogger(MemberDirectory.class);
    static final int REPLICAS = 3;
    private static final int MAX_RECORD_BYTES = 1 << 20;

    private final RestSettings settings;
    private final Executor executor;
    private final BiConsumer<MemberId, MemberTable.Outcome> changed;
    private final LargeDescriptors large = new LargeDescriptors(HeapShare.REST_SUBSCRIPTIONS.bytes());
    private MemberTable table = new MemberTable();
    private @Nullable CompletionStage<TopicFollower> follower;

    /**
     * An empty directory.
     *
     * @param executor completes the stages
     * @param changed called after each record of a member, on the follower's thread
     */
    MemberDirectory(RestSettings settings, Executor executor, BiConsumer<MemberId, MemberTable.Outcome> changed) {
        this.settings = settings;
        this.executor = executor;
        this.changed = changed;
    }

    /** The member as far as this node has read. */
    synchronized Optional<MemberDescriptor> lastRead(MemberId id) {
        return table.find(id);
    }

    /** The member after reading the topic to its end. */
    CompletionStage<Optional<MemberDescriptor>> find(MemberId id) {
        return after(TopicFollower::upToDate, () -> lastRead(id));
    }

    /** Writes a descriptor and returns the valid one, which is another node's if that node wrote first. */
    CompletionStage<Optional<MemberDescriptor>> put(MemberDescriptor descriptor) {
        return put(descriptor, () -> {});
    }

    /**
     * Like {@link #put(MemberDescriptor)}, but runs {@code first} on the calling thread before the write. Does neither if there is no room
     * for the descriptor.
     */
    CompletionStage<Optional<MemberDescriptor>> put(MemberDescriptor descriptor, Runnable first) {
        byte[] value = DescriptorJson.value(descriptor);
        synchronized (this) {
            if (!large.beginWrite(descriptor, value.length)) {
                LimitRefusals.REST_MEMBERS.add();
                return CompletableFuture.failedFuture(
                        HttpError.coded(
                                MemberErrors.TOO_MANY,
                                "Members with long lists of topics or partitions take your share of the heap; delete some, or subscribe by a pattern"));
            }
        }
        return CompletableFuture.runAsync(first, Runnable::run)
                .thenCompose(done -> write(descriptor.id(), value))
                .whenComplete((valid, failure) -> {
                    synchronized (this) {
                        large.written(descriptor, value.length);
                    }
                });
    }

    CompletionStage<?> remove(MemberId id) {
        return write(id, null);
    }

    /** The members without a record for this long. Reads to the end first, because this node may have been suspended. */
    CompletionStage<List<MemberId>> notRenewedFor(Duration time) {
        long since = monotonicMillis() - time.toMillis();
        return after(TopicFollower::upToDate, () -> {
            synchronized (this) {
                return table.notWrittenSince(since);
            }
        });
    }

    /** The members of this node, after reading the topic to its end. Creates no topic. Blocks. */
    List<MemberId> ownedBy(int node) {
        try (Admin admin = settings.clients().admin("ottla-rest-members-check", settings.clientTimeout())) {
            if (!result(admin.listTopics(new ListTopicsOptions().listInternal(true))
                            .names())
                    .contains(TOPIC)) {
                return List.of();
            }
        }
        return after(TopicFollower::upToDate, () -> {
                    synchronized (this) {
                        return table.ownedBy(node);
                    }
                })
                .toCompletableFuture()
                .join();
    }

    @Override
    public void apply(ConsumerRecord<byte[], byte[]> record) {
        if (!DescriptorSeal.isWhole(settings.peers().key(), record)) {
            log.debug("skipping offset {} of {}: it has no valid MAC", record.offset(), TOPIC);
        } else if (record.value() == null) {
            DescriptorJson.id(record.key()).ifPresent(id -> {
                synchronized (this) {
                    table.remove(id);
                    large.remove(id);
                }
                changed.accept(id, MemberTable.Outcome.ACCEPTED);
            });
        } else {
            DescriptorJson.descriptor(record.value())
                    .ifPresent(read -> changed.accept(read.id(), store(read, record.value().length)));
        }
    }

    @Override
    public synchronized void clear() {
        table = new MemberTable();
        large.clear();
    }

    /** Uses this node's clock: the record's timestamp comes from another clock, and the MAC does not cover it. */
    private synchronized MemberTable.Outcome store(MemberDescriptor descriptor, int bytes) {
        MemberTable.Outcome outcome = table.put(descriptor, monotonicMillis());
        if (outcome == MemberTable.Outcome.ACCEPTED) {
            large.put(descriptor, bytes);
        }
        return outcome;
    }

    private static long monotonicMillis() {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
    }

    private CompletionStage<Optional<MemberDescriptor>> write(MemberId id, byte @Nullable [] value) {
        return after(
                topic -> topic.write(DescriptorSeal.sealed(settings.peers().key(), DescriptorJson.key(id), value)),
                () -> lastRead(id));
    }

    private <T> CompletionStage<T> after(Function<TopicFollower, CompletionStage<Void>> barrier, Supplier<T> result) {
        return follower()
                .thenCompose(barrier)
                .handleAsync(
                        (reached, failure) -> {
                            if (failure != null) {
                                Throwable cause = Futures.unwrap(failure);
                                throw HttpError.coded(
                                        MemberErrors.UNAVAILABLE,
                                        "Topic " + TOPIC + " is not available ("
                                                + Objects.requireNonNullElse(cause.getMessage(), "timed out")
                                                + "); retry the request");
                            }
                            return result.get();
                        },
                        executor);
    }

    private synchronized CompletionStage<TopicFollower> follower() {
        CompletionStage<TopicFollower> known = follower;
        if (known == null || known.toCompletableFuture().isCompletedExceptionally()) {
            known = TopicFollower.start(
                    settings.clients(),
                    "ottla-rest-members",
                    new CompactedTopic(TOPIC, REPLICAS, MAX_RECORD_BYTES),
                    settings.clientTimeout(),
                    this);
            follower = known;
        }
        return known;
    }

    @Override
    public synchronized void close() {
        if (follower != null) {
            follower.thenAccept(TopicFollower::close);
        }
    }
}
