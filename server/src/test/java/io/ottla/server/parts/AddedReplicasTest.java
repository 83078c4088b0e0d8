package io.ottla.server.parts;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class AddedReplicasTest {
    private static final Map<Integer, Optional<String>> RACKS = Map.of(
            1, Optional.of("a"), 2, Optional.of("a"), 3, Optional.of("b"), 4, Optional.of("b"), 5, Optional.of("c"));

    @Test
    void keepsThePresentReplicasFirstAndSpreadsOverRacks() {
        assertThat(AddedReplicas.target(List.of(2), 3, RACKS, 0)).containsExactly(2, 3, 5);
        assertThat(AddedReplicas.target(List.of(2), 3, RACKS, 2)).containsExactly(2, 4, 5);
    }

    @Test
    void takesNoMoreThanThereAreBrokers() {
        assertThat(AddedReplicas.target(List.of(1), 9, RACKS, 0)).hasSize(5).doesNotHaveDuplicates();
    }
}
