package io.ottla.mirror.flow;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static java.util.concurrent.CompletableFuture.failedFuture;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Future;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.errors.UnknownTopicIdException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.apache.kafka.common.errors.UnsupportedVersionException;
import org.junit.jupiter.api.Test;

class TopicIdCheckTest {
    private static final Uuid ID = new Uuid(4, 4);

    @Test
    void aKnownIdNeedsNoSecondLookup() {
        TopicIdCheck check = check(completedFuture("found"), failedFuture(new TimeoutException("asked by name")));
        assertThatCode(check::await).doesNotThrowAnyException();
    }

    @Test
    void anOldBrokerIsAskedByName() {
        Future<String> refused = failedFuture(new UnsupportedVersionException("no lookup by id"));
        assertThatCode(check(refused, topic(ID))::await).doesNotThrowAnyException();
        assertThatThrownBy(check(refused, topic(new Uuid(5, 5)))::await).isInstanceOf(CopyPlan.Outdated.class);
    }

    @Test
    void aDeletedTopicEndsTheStreamWithoutFailingItsTask() {
        TopicIdCheck check = check(
                failedFuture(new UnknownTopicIdException("deleted")),
                failedFuture(new UnknownTopicOrPartitionException("deleted")));
        assertThatThrownBy(check::await).isInstanceOf(CopyPlan.Outdated.class);
    }

    @Test
    void aSilentClusterIsAskedOnce() {
        TopicIdCheck check = check(failedFuture(new TimeoutException("silent")), topic(ID));
        assertThatThrownBy(check::await).isInstanceOf(TimeoutException.class);
    }

    private static TopicIdCheck check(Future<String> byId, Future<Map<String, TopicDescription>> byName) {
        return new TopicIdCheck(Map.of("t", ID.toString()), byId, () -> byName);
    }

    private static Future<Map<String, TopicDescription>> topic(Uuid id) {
        return completedFuture(Map.of("t", new TopicDescription("t", false, List.of(), Set.of(), id)));
    }
}
