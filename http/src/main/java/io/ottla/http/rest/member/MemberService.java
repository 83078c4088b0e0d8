package io.ottla.http.rest.member;

import akka.actor.typed.ActorSystem;
import akka.http.javadsl.model.HttpHeader;
import akka.http.javadsl.model.HttpResponse;
import akka.stream.BufferOverflowException;
import akka.util.ByteString;
import io.ottla.http.rest.member.state.Interest;
import io.ottla.http.rest.member.state.MemberDescriptor;
import io.ottla.http.rest.member.state.MemberId;
import io.ottla.http.rest.member.state.MemberSettings;
import io.ottla.http.rest.queue.Queues;
import io.ottla.http.rest.settings.RestSettings;
import io.ottla.http.rest.stream.StreamAnswer;
import io.ottla.web.Futures;
import io.ottla.web.Json;
import io.ottla.web.endpoint.AclResource;
import io.ottla.web.endpoint.Call;
import io.ottla.web.endpoint.Endpoint;
import io.ottla.web.endpoint.HttpError;
import io.ottla.web.peer.PassedCall;
import io.ottla.web.peer.PeerClient;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.errors.FencedInstanceIdException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Members of groups for HTTP clients. One node owns a member, and the others forward calls to it. If the owner cannot be
 * reached, the called node takes the member over with the next epoch, as the same static member (KIP-345). Every call
 * first reads the directory to its end, so a former owner starts no further call. Thread-safe.
 */
public final class MemberService implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(MemberService.class);
    private static final int ATTEMPTS = 5;

    private final Ownership ownership;
    private final Members members;
    private final Forwarder forwarder;
    private final Receipts receipts;

    private record Routed(
            Call call, MemberId id, ByteString body, boolean isRead, Supplier<CompletionStage<HttpResponse>> here) {}

    /** The member's clients have other rights than the call. It is thrown before the call has had any effect. */
    private static final class OtherGroups extends RuntimeException {
        private static final long serialVersionUID = 1L;

        private final transient MemberDescriptor running;

        OtherGroups(MemberDescriptor running) {
            super("the member reads with other groups", null, false, false);
            this.running = running;
        }
    }

    /** A service without members; it connects with the first call. */
    public MemberService(RestSettings settings, Queues queues, ActorSystem<?> system) {
        this.ownership = new Ownership(settings, queues, system);
        this.members = ownership.members();
        PeerClient client = new PeerClient(system, settings.peers(), settings.tls());
        this.forwarder = new Forwarder(client);
        this.receipts = new Receipts(settings.peers(), client);
    }

    /** Stores this node's members under the cluster's current key. Blocks. */
    public void sealAgain() {
        ownership.sealAgain();
    }

    /** Creates a member that reads as the caller; fails with 409 if its group has one of this name. */
    public CompletionStage<MemberDescriptor> create(
            Call call, MemberId id, MemberSettings settings, Interest interest) {
        call.rights().require(AclOperation.READ, AclResource.group(id.group()));
        return ownership.create(id, settings, interest, call.caller());
    }

    /** Runs an action on the member's thread, or forwards the call to the owner. */
    public CompletionStage<HttpResponse> at(
            Call call, MemberId id, ByteString body, Function<MemberConsumer, CompletionStage<HttpResponse>> action) {
        return at(call, id, body, MemberConsumer.class, action);
    }

    /** Runs an action on the thread of a member of this kind, or forwards the call to the owner. A member of another kind is not found. */
    public <C extends GroupClient> CompletionStage<HttpResponse> at(
            Call call, MemberId id, ByteString body, Class<C> kind, Function<C, CompletionStage<HttpResponse>> action) {
        return route(
                new Routed(
                        call,
                        id,
                        body,
                        false,
                        () -> members.execute(id, true, client -> action.apply(as(call, kind, client)))),
                1);
    }

    /** Runs a GET that takes records. HEAD only checks that the member exists. */
    public <C extends GroupClient> CompletionStage<HttpResponse> read(
            Call call, MemberId id, Class<C> kind, BiFunction<C, Receipt, HttpResponse> action) {
        if (call.exchange().isCrossSite()) {
            throw HttpError.of(
                    403, "Pages of other sites may not read for a consumer; add the site to ottla.http.cors.origins");
        }
        if (call.exchange().isHead()) {
            return locate(call, id).thenApply(found -> Json.empty(200));
        }
        if (StreamAnswer.isWanted(call)) {
            call.reserveStream();
        }
        Receipt receipt = receipts.of(call, id);
        long arrivedNanos = System.nanoTime();
        Supplier<CompletionStage<HttpResponse>> here = () -> members.execute(id, true, client -> {
            // Only the member's creator gets here. Others must not learn that it exists.
            call.rights().require(AclOperation.READ, AclResource.group(id.group()));
            if (call.isAbandoned(arrivedNanos)) {
                throw HttpError.of(503, "The client left while the read waited for the member");
            }
            return CompletableFuture.completedFuture(action.apply(as(call, kind, client), receipt));
        });
        return receipts.canAsk(call, id).thenCompose(can -> {
            if (!can) {
                throw HttpError.of(MemberErrors.MISDIRECTED, "The owner cannot reach the forwarding node");
            }
            return route(new Routed(call, id, ByteString.emptyByteString(), true, here), 1);
        });
    }

    /** The endpoint that the other nodes call. */
    public Endpoint peerEndpoint() {
        return receipts.endpoint();
    }

    /** Deletes a member. */
    public CompletionStage<HttpResponse> delete(Call call, MemberId id, Supplier<HttpResponse> answer) {
        return delete(call, id, consumer -> {}, answer);
    }

    /** Deletes a member. If the member runs, {@code before} first runs on its thread. */
    public CompletionStage<HttpResponse> delete(
            Call call, MemberId id, Consumer<MemberConsumer> before, Supplier<HttpResponse> answer) {
        Function<GroupClient, CompletionStage<Boolean>> last = client -> {
            if (client instanceof MemberConsumer consumer) {
                before.accept(consumer);
            }
            return CompletableFuture.completedFuture(true);
        };
        Supplier<CompletionStage<HttpResponse>> here = () -> {
            // The member takes its messages in order. One that does not run has nothing to commit.
            var _ = members.execute(id, false, last);
            return ownership.delete(id).thenApply(removed -> answer.get());
        };
        return route(new Routed(call, id, ByteString.emptyByteString(), false, here), 1);
    }

    /** Runs one step of a stream; empty if the member no longer runs on this node. */
    public <C extends GroupClient, T> CompletionStage<Optional<T>> readHere(
            Call call, MemberId id, Class<C> kind, Function<C, T> action) {
        return members.<Optional<T>>execute(id, true, client -> {
                    call.rights().requireStill(AclOperation.READ, AclResource.group(id.group()));
                    return CompletableFuture.completedFuture(Optional.of(action.apply(as(call, kind, client))));
                })
                .exceptionallyCompose(failure -> isFenced(failure) || Futures.unwrap(failure) instanceof OtherGroups
                        ? CompletableFuture.completedFuture(Optional.empty())
                        : CompletableFuture.failedFuture(Futures.unwrap(failure)));
    }

    /** The topic in which the nodes share their members, and the replicas that it is to have. */
    public static Map<String, Integer> topicReplicas() {
        return Map.of(MemberDirectory.TOPIC, MemberDirectory.REPLICAS);
    }

    /** Changes the subscription or assignment; called by an action with its own consumer. */
    public CompletionStage<?> want(MemberConsumer consumer, Interest interest) {
        MemberDescriptor next = consumer.descriptor().wanting(interest);
        return ownership.update(next, () -> consumer.want(next));
    }

    @Override
    public void close() {
        ownership.close();
    }

    private CompletionStage<HttpResponse> route(Routed routed, int attempt) {
        if (attempt > ATTEMPTS) {
            throw MemberErrors.moving();
        }
        return locate(routed.call(), routed.id()).thenCompose(member -> {
            if (ownership.isOwn(member)) {
                return routed.here().get().exceptionallyCompose(failure -> {
                    if (Futures.unwrap(failure) instanceof OtherGroups other) {
                        return ownership
                                .restartAs(other.running, routed.call().caller())
                                .thenCompose(restarted -> route(routed, attempt + 1));
                    }
                    return isFenced(failure)
                            ? route(routed, attempt + 1)
                            : CompletableFuture.failedFuture(Futures.unwrap(failure));
                });
            }
            if (PassedCall.isOne(routed.call().request())) {
                throw HttpError.of(MemberErrors.MISDIRECTED, "Node " + member.owner() + " owns this consumer instance");
            }
            return forward(routed, member.owner())
                    .exceptionallyCompose(failure -> recover(member, Futures.unwrap(failure), attempt)
                            .thenCompose(recovered -> route(routed, attempt + 1)));
        });
    }

    private CompletionStage<HttpResponse> forward(Routed routed, int owner) {
        Function<List<HttpHeader>, CompletionStage<HttpResponse>> send =
                headers -> forwarder.forward(routed.call(), routed.body(), owner, headers);
        return routed.isRead() ? receipts.withTicket(routed.call(), routed.id(), send) : send.apply(List.of());
    }

    /** The first failure may be a stale pooled connection, and overload on this node says nothing about the owner. */
    private CompletionStage<?> recover(MemberDescriptor member, Throwable failure, int attempt) {
        if (failure instanceof BufferOverflowException) {
            throw HttpError.coded(
                    MemberErrors.UNAVAILABLE,
                    "Too many calls are waiting for node " + member.owner() + "; retry the request");
        }
        if (attempt == 1) {
            return CompletableFuture.completedFuture(null);
        }
        return forwarder.client().hasOwnUrl(member.owner()).thenCompose(same -> {
            if (same) {
                // The member would move with every call and never commit.
                throw HttpError.coded(
                        MemberErrors.UNAVAILABLE,
                        "Node " + member.owner() + " owns this consumer instance and has the same URL as this node;"
                                + " give each node its own ottla.http.advertised.url");
            }
            return takeOver(member, failure);
        });
    }

    private CompletionStage<Void> takeOver(MemberDescriptor member, Throwable failure) {
        log.warn(
                "taking over REST consumer {} of group {}: node {} cannot be reached ({})",
                member.id().name(),
                member.id().group(),
                member.owner(),
                failure.getMessage());
        return ownership.takeOver(member).thenAccept(claimed -> {});
    }

    /** Under ACLs, another user's member is not found. */
    private CompletionStage<MemberDescriptor> locate(Call call, MemberId id) {
        return ownership.locate(id).thenApply(member -> {
            if (!MemberRights.mayUse(call.rights(), member)) {
                throw MemberErrors.notFound();
            }
            return member;
        });
    }

    /** Checks the creator again, because another user may have reused the name since the call began. */
    private static <C extends GroupClient> C as(Call call, Class<C> kind, GroupClient client) {
        if (!kind.isInstance(client) || !MemberRights.mayUse(call.rights(), client.descriptor())) {
            throw MemberErrors.notFound();
        }
        if (!MemberRights.clientsSuit(call.rights(), client.descriptor())) {
            throw new OtherGroups(client.descriptor());
        }
        return kind.cast(client);
    }

    private static boolean isFenced(Throwable failure) {
        Throwable cause = Futures.unwrap(failure);
        return cause instanceof Member.Stopped || cause instanceof FencedInstanceIdException;
    }
}
