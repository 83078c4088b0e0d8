package io.ottla.actors.courier;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.TimerScheduler;
import akka.cluster.ClusterEvent;
import akka.cluster.ClusterEvent.CurrentClusterState;
import akka.cluster.Member;
import akka.cluster.MemberStatus;
import akka.cluster.typed.Cluster;
import akka.cluster.typed.Subscribe;
import java.time.Duration;

/** Gossips quickly from a change of the membership until all members have seen it. At rest, only Akka's own slow gossip is left. */
final class GossipPace {
    private static final Duration QUICK = Duration.ofMillis(100);

    /** Akka's view of the cluster may lag behind the event of a change, so the first rounds do not ask it. */
    private static final int MIN_ROUNDS = 5;

    private final TimerScheduler<Command> timers;
    private final Cluster cluster;
    private final ClusterDaemons daemons;
    private int roundsLeft;

    /** What it is told. */
    sealed interface Command {}

    private record Changed() implements Command {}

    private record Round() implements Command {}

    private GossipPace(TimerScheduler<Command> timers, Cluster cluster, ClusterDaemons daemons) {
        this.timers = timers;
        this.cluster = cluster;
        this.daemons = daemons;
    }

    static Behavior<Command> create() {
        return Behaviors.setup(context -> Behaviors.withTimers(timers -> {
            Cluster cluster = Cluster.get(context.getSystem());
            ActorRef<ClusterEvent.ClusterDomainEvent> events =
                    context.messageAdapter(ClusterEvent.ClusterDomainEvent.class, event -> new Changed());
            cluster.subscriptions().tell(Subscribe.create(events.narrow(), ClusterEvent.MemberEvent.class));
            cluster.subscriptions().tell(Subscribe.create(events.narrow(), ClusterEvent.ReachabilityEvent.class));
            GossipPace pace = new GossipPace(timers, cluster, new ClusterDaemons(context.getSystem()));
            return Behaviors.receive(Command.class)
                    .onMessage(Changed.class, changed -> pace.onChanged())
                    .onMessage(Round.class, round -> pace.onRound())
                    .build();
        }));
    }

    private Behavior<Command> onChanged() {
        roundsLeft = MIN_ROUNDS;
        return timers.isTimerActive(Round.class) ? Behaviors.same() : onRound();
    }

    private Behavior<Command> onRound() {
        daemons.gossip();
        roundsLeft = Math.max(0, roundsLeft - 1);
        if (roundsLeft > 0 || !isSettled(cluster.state())) {
            timers.startSingleTimer(Round.class, new Round(), QUICK);
        }
        return Behaviors.same();
    }

    private static boolean isSettled(CurrentClusterState state) {
        for (Member member : state.getMembers()) {
            if (!member.status().equals(MemberStatus.up()) || !state.seenBy().contains(member.address())) {
                return false;
            }
        }
        return state.unreachable().isEmpty();
    }
}
