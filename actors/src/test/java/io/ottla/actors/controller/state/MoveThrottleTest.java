package io.ottla.actors.controller.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.actors.controller.Controller;
import io.ottla.actors.metadata.ConfigResource;
import io.ottla.actors.metadata.MetadataImage;
import io.ottla.actors.metadata.MetadataReplay;
import io.ottla.actors.metadata.Mover;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** A client sets the throttle and starts its moves in two requests, and the controller's round may come between them. */
class MoveThrottleTest {
    private static final ConfigResource ALL_BROKERS = new ConfigResource(ConfigResource.Type.BROKER, "");

    private ControllerDecisions controller = controller();
    private MetadataImage image = Clusters.with(Clusters.of(3), "orders", 1, List.of(List.of(1)));

    @Test
    void waitsForItsMoveAndEndsWithIt() {
        setThrottle();
        assertThat(isThrottledAt(1_000)).isTrue();
        reassign(Optional.of(List.of(2)));
        assertThat(isThrottledAt(2_000)).isTrue();
        reassign(Optional.empty());
        assertThat(isThrottledAt(3_000)).isFalse();
    }

    @Test
    void theSameValueWaitsAgainRightAfterACancellation() {
        setThrottle();
        reassign(Optional.of(List.of(2)));
        assertThat(isThrottledAt(100_000)).isTrue();
        reassign(Optional.empty());
        setThrottle();
        assertThat(isThrottledAt(200_000)).isTrue();
    }

    @Test
    void aNewControllerWaitsTooButNotForEver() {
        setThrottle();
        controller = controller();
        assertThat(isThrottledAt(1_000)).isTrue();
        assertThat(isThrottledAt(10_999)).isTrue();
        assertThat(isThrottledAt(11_000)).isFalse();
    }

    private static ControllerDecisions controller() {
        return new ControllerDecisions(new ControllerDefaults(1, 3, 100), new Random(7));
    }

    private void setThrottle() {
        Controller.ConfigChange change =
                new Controller.ConfigChange(ALL_BROKERS, Map.of(Mover.OPERATOR_THROTTLE, Optional.of("1024")));
        decide(new Controller.AlterConfigs(List.of(change), false, TestRefs.nobody()));
    }

    private void reassign(Optional<List<Integer>> target) {
        Controller.Reassignment move = new Controller.Reassignment(new Controller.PartitionName("orders", 0), target);
        decide(new Controller.ReassignPartitions(List.of(move), true, TestRefs.nobody()));
        assertThat(Clusters.partition(image, "orders", 0).isReassigning()).isEqualTo(target.isPresent());
    }

    private boolean isThrottledAt(long nowMs) {
        decide(new Controller.Tend(nowMs, Map.of()));
        return image.config(ALL_BROKERS).containsKey(Mover.OPERATOR_THROTTLE);
    }

    private void decide(Controller.Command command) {
        image = MetadataReplay.replay(image, controller.decide(image, command).events());
    }
}
