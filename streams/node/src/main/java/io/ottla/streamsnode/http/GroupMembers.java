package io.ottla.streamsnode.http;

import akka.actor.typed.DispatcherSelector;
import com.fasterxml.jackson.databind.JsonNode;
import io.ottla.parts.PartContext;
import io.ottla.web.Futures;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.errors.GroupIdNotFoundException;
import org.apache.kafka.common.errors.UnsupportedVersionException;
import org.jspecify.annotations.Nullable;

/** Asks the coordinator of an application's group how many instances there are, including those that no node reaches. */
final class GroupMembers {
    /** Both libraries name a consumer after its instance, then this text, then its thread. */
    private static final String THREAD = "-StreamThread-";

    private final PartContext node;
    private final Duration timeout;
    private @Nullable Admin admin;

    GroupMembers(PartContext node, Duration timeout) {
        this.node = node;
        this.timeout = timeout;
    }

    /** The instances that have members in a group; empty if its coordinator did not say. */
    record Count(String application, OptionalInt instances) {
        /** An element that says so if the given number of answers may not cover the group. */
        List<JsonNode> gap(long answered) {
            if (instances.isEmpty()) {
                return Answers.unreachable("the coordinator of group " + application + " did not name its members");
            }
            return instances.getAsInt() <= answered
                    ? List.of()
                    : Answers.unreachable(
                            "only " + answered + " of the " + instances.getAsInt() + " instances in group "
                                    + application + " answered; the others are out of reach or have just ended");
        }
    }

    /** Completes within the time-out, and never fails. */
    CompletionStage<Count> count(String application) {
        return CompletableFuture.supplyAsync(
                        this::admin, node.system().dispatchers().lookup(DispatcherSelector.blocking()))
                .thenCompose(client -> consumers(client, application)
                        .exceptionallyCompose(failure -> isAbsentGroup(failure)
                                ? streamsMembers(client, application)
                                : CompletableFuture.failedStage(failure)))
                .thenApply(members -> OptionalInt.of(instancesOf(members)))
                .exceptionally(failure -> isAbsentGroup(failure) ? OptionalInt.of(0) : OptionalInt.empty())
                .completeOnTimeout(OptionalInt.empty(), timeout.toMillis(), TimeUnit.MILLISECONDS)
                .thenApply(instances -> new Count(application, instances));
    }

    private record Member(String host, String clientId) {}

    private static CompletionStage<List<Member>> consumers(Admin client, String application) {
        return client.describeConsumerGroups(List.of(application))
                .all()
                .toCompletionStage()
                .thenApply(groups -> groups.values().stream()
                        .flatMap(group -> group.members().stream())
                        .map(member -> new Member(member.host(), member.clientId()))
                        .toList());
    }

    private static CompletionStage<List<Member>> streamsMembers(Admin client, String application) {
        return client.describeStreamsGroups(List.of(application))
                .all()
                .toCompletionStage()
                .thenApply(groups -> groups.values().stream()
                        .flatMap(group -> group.members().stream())
                        .map(member -> new Member(member.clientHost(), member.clientId()))
                        .toList());
    }

    /** Instances on one host with the same {@code client.id} count as one. Other consumers do not count. */
    private static int instancesOf(List<Member> members) {
        Set<String> instances = new HashSet<>();
        for (Member member : members) {
            int end = member.clientId().lastIndexOf(THREAD);
            if (end >= 0) {
                instances.add(member.host() + " " + member.clientId().substring(0, end));
            }
        }
        return instances.size();
    }

    private static boolean isAbsentGroup(Throwable failure) {
        Throwable cause = Futures.unwrap(failure);
        // A cluster without streams groups does not know the second request.
        return cause instanceof GroupIdNotFoundException || cause instanceof UnsupportedVersionException;
    }

    /** The node closes it. */
    private synchronized Admin admin() {
        if (admin == null) {
            admin = node.clients().admin("ottla-streams", timeout);
        }
        return admin;
    }
}
