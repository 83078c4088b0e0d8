package io.ottla.http.rest.member;

import akka.actor.Cancellable;
import akka.actor.typed.ActorSystem;
import io.ottla.http.rest.member.state.Interest;
import io.ottla.http.rest.member.state.MemberDescriptor;
import io.ottla.http.rest.member.state.MemberId;
import io.ottla.http.rest.member.state.MemberSettings;
import io.ottla.http.rest.member.state.MemberTable;
import io.ottla.http.rest.queue.Queues;
import io.ottla.http.rest.settings.RestSettings;
import io.ottla.web.Futures;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the members that run on this node in line with the directory. A member runs only on the node, and in the epoch,
 * that its descriptor names. Owners renew their descriptors; any node removes those that expire. Thread-safe.
 */
final class Ownership implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(Ownership.class);
    private static final int TIMEOUTS_UNTIL_EXPIRY = 4;

    private final int ownId;
    private final Duration timeout;
    private final ActorSystem<?> system;
    private final MemberDirectory directory;
    private final Members members;
    /** Stopped members whose tombstone is not stored yet. */
    private final Set<MemberId> deleting = ConcurrentHashMap.newKeySet();

    private @Nullable Cancellable renewal;

    Ownership(RestSettings settings, Queues queues, ActorSystem<?> system) {
        this.ownId = settings.peers().ownId();
        this.timeout = settings.instanceTimeout();
        this.system = system;
        this.directory = new MemberDirectory(settings, system.executionContext(), this::changed);
        this.members = new Members(settings, queues, system, this::removeUnused);
    }

    Members members() {
        return members;
    }

    boolean isOwn(MemberDescriptor descriptor) {
        return descriptor.owner() == ownId;
    }

    CompletionStage<MemberDescriptor> create(MemberId id, MemberSettings settings, Interest interest, String creator) {
        members.requireRoom(creator);
        startRenewal();
        MemberDescriptor wanted = new MemberDescriptor(id, ownId, 1, settings, interest, creator);
        return directory
                .find(id)
                .thenCompose(known -> {
                    if (known.isPresent()) {
                        throw MemberErrors.nameTaken();
                    }
                    return directory.put(wanted);
                })
                .thenApply(valid -> {
                    if (valid.filter(wanted::equals).isEmpty()) {
                        throw MemberErrors.nameTaken();
                    }
                    return runIfOwn(id);
                });
    }

    /** The current descriptor. If it names this node, the member runs here afterwards. Fails with 404 if there is none. */
    CompletionStage<MemberDescriptor> locate(MemberId id) {
        startRenewal();
        return directory.find(id).thenApply(found -> runIfOwn(id));
    }

    /** Claims the next epoch, unless the member has moved or was deleted. Of two claims, the first in the topic wins. */
    CompletionStage<?> takeOver(MemberDescriptor known) {
        members.requireRoom(known.creator());
        return advance(known, now -> now.takenOverBy(ownId));
    }

    /** Starts a member again with a caller's groups. It goes on as after a take-over. */
    CompletionStage<?> restartAs(MemberDescriptor running, String caller) {
        return advance(running, now -> now.readingAs(caller));
    }

    /** Another user may have reused the name, with the same epoch. */
    private CompletionStage<?> advance(MemberDescriptor known, UnaryOperator<MemberDescriptor> next) {
        return directory
                .find(known.id())
                .thenCompose(found -> found.filter(now ->
                                now.epoch() == known.epoch() && now.creator().equals(known.creator()))
                        .map(now -> directory.put(next.apply(now)))
                        .orElseGet(() -> CompletableFuture.completedFuture(found)));
    }

    /** Makes a change, if there is room for its descriptor, and stores that; fails with {@link Member.Stopped} if its epoch was fenced. */
    CompletionStage<Void> update(MemberDescriptor next, Runnable change) {
        if (!isCurrent(next)) {
            return CompletableFuture.failedFuture(new Member.Stopped());
        }
        return directory.put(next, change).thenAccept(valid -> {
            if (!isCurrent(next)) {
                throw new Member.Stopped();
            }
        });
    }

    synchronized CompletionStage<?> delete(MemberId id) {
        if (!deleting.add(id)) {
            return CompletableFuture.failedFuture(MemberErrors.notFound());
        }
        return members.stop(id, true)
                .thenCompose(stopped -> directory.remove(id))
                .whenComplete((removed, failure) -> deleting.remove(id));
    }

    private boolean isCurrent(MemberDescriptor running) {
        return directory
                .lastRead(running.id())
                .filter(valid -> isOwn(valid) && valid.epoch() == running.epoch())
                .isPresent();
    }

    private synchronized MemberDescriptor runIfOwn(MemberId id) {
        if (deleting.contains(id)) {
            throw MemberErrors.notFound();
        }
        stopIfFenced(id);
        MemberDescriptor valid = directory.lastRead(id).orElseThrow(MemberErrors::notFound);
        if (isOwn(valid)) {
            members.start(valid);
        }
        return valid;
    }

    private synchronized void stopIfFenced(MemberId id) {
        members.startedAs(id).filter(running -> !isCurrent(running)).ifPresent(fenced -> members.stop(id, false));
    }

    private void changed(MemberId id, MemberTable.Outcome outcome) {
        stopIfFenced(id);
        if (outcome == MemberTable.Outcome.SUPERSEDED) {
            // Compaction keeps the last record, so the valid descriptor must follow the fenced one.
            renew(id);
        }
    }

    private CompletionStage<Void> renew(MemberId id) {
        return members.execute(id, false, client -> update(client.descriptor(), () -> {}))
                .whenComplete(Ownership::logFailure);
    }

    /** Stores the descriptor of every member of this node under the current key. Blocks. */
    void sealAgain() {
        CompletableFuture.allOf(directory.ownedBy(ownId).stream()
                        .map(id -> sealAgain(id).toCompletableFuture())
                        .toArray(CompletableFuture<?>[]::new))
                .orTimeout(timeout.toMillis(), TimeUnit.MILLISECONDS)
                .join();
    }

    /** After a restart of its node, a member does not run until its next call. */
    private synchronized CompletionStage<?> sealAgain(MemberId id) {
        if (members.startedAs(id).isPresent()) {
            return renew(id);
        }
        return directory
                .lastRead(id)
                .filter(idle -> isOwn(idle) && !deleting.contains(id))
                .map(directory::put)
                .orElseGet(() -> CompletableFuture.completedFuture(Optional.empty()));
    }

    private void removeUnused(MemberId id) {
        directory
                .find(id)
                .thenAccept(found -> found.filter(this::isOwn).ifPresent(own -> expire(id)))
                .whenComplete(Ownership::logFailure);
    }

    private void expire(MemberId id) {
        if (members.startedAs(id).isEmpty()) {
            directory.remove(id).whenComplete(Ownership::logFailure);
        }
    }

    private synchronized void startRenewal() {
        if (renewal == null) {
            renewal = system.scheduler()
                    .scheduleWithFixedDelay(timeout, timeout, this::renewAndExpire, system.executionContext());
        }
    }

    private void renewAndExpire() {
        directory
                .notRenewedFor(timeout.multipliedBy(TIMEOUTS_UNTIL_EXPIRY))
                .thenAccept(expired -> {
                    members.all().forEach(this::renew);
                    expired.forEach(this::expire);
                })
                .whenComplete(Ownership::logFailure);
    }

    private static void logFailure(@Nullable Object result, @Nullable Throwable failure) {
        if (failure != null && !(Futures.unwrap(failure) instanceof Member.Stopped)) {
            log.warn(
                    "cannot renew or expire a REST consumer: {}",
                    Futures.unwrap(failure).getMessage());
        }
    }

    @Override
    public void close() {
        synchronized (this) {
            if (renewal != null) {
                renewal.cancel();
            }
        }
        members.close();
        directory.close();
    }
}
