package io.ottla.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.actors.metadata.MirrorImage;
import io.ottla.actors.metadata.MirroredPartition;
import io.ottla.mirror.link.admin.LinkAction;
import io.ottla.mirror.link.admin.MirrorAction;
import io.ottla.parts.MirrorState;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The broker and the mirror part share no module, so each has its own enums for the names that travel between them. */
class LinkVocabularyTest {
    @Test
    void bothSidesHaveTheSameActions() {
        assertThat(names(LinkAction.values()))
                .containsExactlyInAnyOrderElementsOf(names(io.ottla.actors.metadata.LinkAction.values()))
                .containsExactlyInAnyOrder("CREATE", "UPDATE", "DELETE");
        assertThat(names(MirrorAction.values()))
                .containsExactlyInAnyOrderElementsOf(names(io.ottla.actors.metadata.MirrorAction.values()))
                .containsExactlyInAnyOrder(
                        "CREATE", "GROW", "PAUSE", "RESUME", "ACCEPT", "FAILOVER", "FREEZE", "UNFREEZE", "REVERSE");
    }

    @Test
    void thePartKnowsEveryStateOfTheBroker() {
        List<String> expected = new ArrayList<>(List.of("PROMOTING", "UNKNOWN"));
        expected.addAll(names(MirrorImage.State.values()));
        expected.addAll(names(MirroredPartition.Trouble.Kind.values()));
        assertThat(names(MirrorState.values())).containsExactlyInAnyOrderElementsOf(expected);
        assertThat(MirrorState.of("OF_A_NEWER_CLUSTER")).isEqualTo(MirrorState.UNKNOWN);
    }

    private static List<String> names(Enum<?>[] values) {
        return Arrays.stream(values).map(Enum::name).toList();
    }
}
