package io.ottla.coordinators.group;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.actors.health.state.Finding;
import io.ottla.actors.health.state.WarningKind;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class UnreadyGroupsTest {
    private final UnreadyGroups groups = new UnreadyGroups();

    @Test
    void warnsAfterTenSecondsUntilTheGroupIsReady() {
        groups.blocked("app", "Source topics are missing: in.", 5_000, 0);
        groups.blocked("app", "Internal topics are missing: log.", 5_000, 5_000);

        assertThat(look(9_999)).isEmpty();
        assertThat(look(10_000))
                .containsExactly(Finding.of(
                        WarningKind.UNREADY_STREAMS_GROUP, "app", "Internal topics are missing: log", 10_000));
        groups.ready("app");
        assertThat(look(10_001)).isEmpty();
    }

    @Test
    void forgetsAGroupWhoseMembersAreSilent() {
        groups.blocked("fast", "why", 200, 0);
        groups.blocked("slow", "why", 15_000, 0);
        groups.blocked("back", "why", 200, 0);
        groups.blocked("back", "why", 200, 15_000);

        assertThat(look(15_000)).extracting(Finding::subject).containsExactly("slow");
        assertThat(look(45_000)).isEmpty();
    }

    @Test
    void keepsAThousandGroups() {
        IntStream.range(0, 5_000).forEach(number -> groups.blocked("app" + number, "why", 5_000, 0));

        assertThat(look(10_000)).hasSize(1_000);
    }

    private List<Finding> look(long nowMs) {
        List<Finding> found = new ArrayList<>();
        groups.look(nowMs, found::add);
        return found;
    }
}
