package io.ottla.http.rest.member;

import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.DispatcherSelector;
import io.ottla.http.rest.member.state.MemberDescriptor;
import io.ottla.http.rest.member.state.MemberId;
import io.ottla.http.rest.queue.Queues;
import io.ottla.http.rest.settings.RestSettings;
import io.ottla.limits.fairness.LimitRefusals;
import io.ottla.limits.fairness.Shares;
import io.ottla.web.Caller;
import io.ottla.web.endpoint.HttpError;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The members that run on this node. Thread-safe. */
final class Members implements AutoCloseable {
    private static final int MAX_QUEUED_CALLS = 64;
    private static final long STOP_SECONDS = 5;

    private final RestSettings settings;
    private final Queues queues;
    private final ActorSystem<?> system;
    private final Consumer<MemberId> unused;
    private final Map<MemberId, Running> running = new HashMap<>();
    private long started;

    private record Running(long number, MemberDescriptor startedAs, ActorRef<Member.Command> actor, Semaphore calls) {}

    /**
     * No members yet.
     *
     * @param unused told of each that has ended because nobody used it
     */
    Members(RestSettings settings, Queues queues, ActorSystem<?> system, Consumer<MemberId> unused) {
        this.settings = settings;
        this.queues = queues;
        this.system = system;
        this.unused = unused;
    }

    /** The descriptor with which the member was started, if it runs here. */
    Optional<MemberDescriptor> startedAs(MemberId id) {
        return Optional.ofNullable(find(id)).map(Running::startedAs);
    }

    /** Refuses to speak for one more member of a user that has its share. */
    synchronized void requireRoom(String creator) {
        Shares shares = new Shares(settings.maxInstances());
        running.values()
                .forEach(
                        member -> shares.add(Caller.principal(member.startedAs().creator()), 1));
        if (!shares.hasRoom(Caller.principal(creator), 1)) {
            LimitRefusals.REST_MEMBERS.add();
            throw HttpError.coded(
                    MemberErrors.TOO_MANY,
                    "There are " + running.size()
                            + " consumer instances already, and you have your share of ottla.rest.consumer.max.instances; delete some that are unused");
        }
    }

    /** Speaks for a member from now on; does nothing if it does. */
    synchronized void start(MemberDescriptor descriptor) {
        MemberId id = descriptor.id();
        if (!running.containsKey(id)) {
            requireRoom(descriptor.creator());
            long number = started++;
            ActorRef<Member.Command> member = system.systemActorOf(
                    Member.create(client(descriptor), settings.instanceTimeout(), why -> ended(id, number, why)),
                    "ottla-rest-member-" + number,
                    DispatcherSelector.fromConfig("ottla.http.member-dispatcher"));
            running.put(id, new Running(number, descriptor, member, new Semaphore(MAX_QUEUED_CALLS)));
        }
    }

    /** All for which this node speaks. */
    synchronized List<MemberId> all() {
        return List.copyOf(running.keySet());
    }

    /** Does something with a member; fails with {@link Member.Stopped} if this node does not speak for it. */
    <T> CompletionStage<T> execute(MemberId id, boolean isUse, Function<GroupClient, CompletionStage<T>> action) {
        Running member = find(id);
        if (member == null) {
            return CompletableFuture.failedFuture(new Member.Stopped());
        }
        if (!member.calls().tryAcquire()) {
            return CompletableFuture.failedFuture(HttpError.coded(
                    MemberErrors.TOO_MANY,
                    MAX_QUEUED_CALLS + " calls are waiting for this consumer instance; send one at a time"));
        }
        CompletableFuture<T> done = new CompletableFuture<>();
        done.whenComplete((result, failure) -> member.calls().release());
        member.actor().tell(new Member.Execute(new Member.Work<>(action, done), isUse));
        return done;
    }

    /**
     * Stops speaking for a member.
     *
     * @param leave whether its group is to know; else another node goes on
     */
    CompletionStage<Void> stop(MemberId id, boolean leave) {
        Running member;
        synchronized (this) {
            member = running.remove(id);
        }
        if (member == null) {
            return CompletableFuture.completedFuture(null);
        }
        CompletableFuture<Void> stopped = new CompletableFuture<>();
        member.actor().tell(new Member.Stop(leave, stopped));
        return stopped;
    }

    @Override
    public void close() {
        CompletableFuture.allOf(all().stream()
                        .map(id -> stop(id, false).toCompletableFuture())
                        .toArray(CompletableFuture[]::new))
                .completeOnTimeout(null, STOP_SECONDS, TimeUnit.SECONDS)
                .join();
    }

    private GroupClient client(MemberDescriptor descriptor) {
        return descriptor.settings().isShare()
                ? new ShareMember(settings, queues, descriptor)
                : new MemberConsumer(settings, descriptor);
    }

    private synchronized @Nullable Running find(MemberId id) {
        return running.get(id);
    }

    private void ended(MemberId id, long number, Member.End why) {
        synchronized (this) {
            running.computeIfPresent(id, (same, member) -> member.number() == number ? null : member);
        }
        if (why == Member.End.UNUSED) {
            unused.accept(id);
        }
    }
}
