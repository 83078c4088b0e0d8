package io.ottla.actors.controller.client;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.AbstractBehavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Adapter;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.Receive;
import akka.actor.typed.javadsl.TimerScheduler;
import akka.cluster.ClusterEvent;
import akka.cluster.Member;
import akka.cluster.UniqueAddress;
import akka.cluster.typed.Cluster;
import akka.cluster.typed.Subscribe;
import io.ottla.actors.controller.Controller;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Passes commands on to the controller, which runs on the oldest member with a broker. They wait here while there is none.
 *
 * <p>It stands in for Akka's singleton proxy. That one believes a late answer of a former controller, and then never searches again.
 */
public final class ControllerProxy extends AbstractBehavior<Controller.Command> {
    /** As many as the controller itself lets wait. Of more, the oldest is dropped without an answer. */
    private static final int MAX_WAITING = 10_000;

    private static final Duration SEARCH_EVERY = Duration.ofMillis(50);
    private static final Duration ANSWER_WITHIN = Duration.ofSeconds(10);

    private final TimerScheduler<Controller.Command> timers;
    private final Function<UniqueAddress, CompletionStage<ActorRef<Controller.Command>>> find;
    private final Deque<Controller.Command> waiting = new ArrayDeque<>();
    private Optional<UniqueAddress> oldest = Optional.empty();
    private @Nullable ActorRef<Controller.Command> controller;

    record Oldest(Optional<UniqueAddress> member) implements Controller.Internal {}

    private record Search() implements Controller.Internal {}

    private record Searched(UniqueAddress member, @Nullable ActorRef<Controller.Command> found)
            implements Controller.Internal {}

    private record Ended(ActorRef<Controller.Command> controller) implements Controller.Internal {}

    ControllerProxy(
            ActorContext<Controller.Command> context,
            TimerScheduler<Controller.Command> timers,
            Function<UniqueAddress, CompletionStage<ActorRef<Controller.Command>>> find) {
        super(context);
        this.timers = timers;
        this.find = find;
    }

    /** The proxy of the singleton at this path, among the members with this role. */
    public static Behavior<Controller.Command> create(String path, String role) {
        return Behaviors.setup(context -> {
            Set<Member> members = new HashSet<>();
            ActorRef<ClusterEvent.MemberEvent> events = context.messageAdapter(
                    ClusterEvent.MemberEvent.class, event -> new Oldest(oldestAfter(event, members, role)));
            Cluster.get(context.getSystem())
                    .subscriptions()
                    .tell(Subscribe.create(events, ClusterEvent.MemberEvent.class));
            return Behaviors.withTimers(timers -> new ControllerProxy(
                    context,
                    timers,
                    member -> Adapter.toClassic(context.getSystem())
                            .actorSelection(member.address() + path)
                            .resolveOne(ANSWER_WITHIN)
                            .thenApplyAsync(Adapter::toTyped, Runnable::run)));
        });
    }

    private static Optional<UniqueAddress> oldestAfter(
            ClusterEvent.MemberEvent event, Set<Member> members, String role) {
        if (event instanceof ClusterEvent.MemberUp && event.member().hasRole(role)) {
            members.add(event.member());
        } else if (event instanceof ClusterEvent.MemberExited || event instanceof ClusterEvent.MemberRemoved) {
            members.remove(event.member());
        }
        return members.stream().min(Member.ageOrdering()).map(Member::uniqueAddress);
    }

    @Override
    public Receive<Controller.Command> createReceive() {
        return newReceiveBuilder()
                .onMessage(Oldest.class, this::onOldest)
                .onMessage(Search.class, search -> onSearch())
                .onMessage(Searched.class, this::onSearched)
                .onMessage(Ended.class, ended -> ended.controller().equals(controller) ? searchAgain() : this)
                .onAnyMessage(this::onCommand)
                .build();
    }

    private Behavior<Controller.Command> onOldest(Oldest now) {
        if (now.member().equals(oldest)) {
            return this;
        }
        oldest = now.member();
        return searchAgain();
    }

    private Behavior<Controller.Command> searchAgain() {
        Optional.ofNullable(controller).ifPresent(getContext()::unwatch);
        controller = null;
        timers.startTimerWithFixedDelay(new Search(), SEARCH_EVERY);
        return onSearch();
    }

    private Behavior<Controller.Command> onSearch() {
        oldest.ifPresent(
                member -> getContext().pipeToSelf(find.apply(member), (found, failure) -> new Searched(member, found)));
        return this;
    }

    private Behavior<Controller.Command> onSearched(Searched searched) {
        ActorRef<Controller.Command> found = searched.found();
        if (found != null && controller == null && oldest.equals(Optional.of(searched.member()))) {
            controller = found;
            timers.cancelAll();
            getContext().watchWith(found, new Ended(found));
            waiting.forEach(found::tell);
            waiting.clear();
        }
        return this;
    }

    private Behavior<Controller.Command> onCommand(Controller.Command command) {
        if (controller != null) {
            controller.tell(command);
            return this;
        }
        if (waiting.size() == MAX_WAITING) {
            waiting.removeFirst();
        }
        waiting.addLast(command);
        return this;
    }
}
