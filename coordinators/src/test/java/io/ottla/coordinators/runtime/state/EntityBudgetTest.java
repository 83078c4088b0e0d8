package io.ottla.coordinators.runtime.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.coordinators.runtime.state.EntityBudget.Use;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.junit.jupiter.api.Test;

class EntityBudgetTest {
    private static final KafkaPrincipal ALICE = new KafkaPrincipal("User", "alice");
    private static final KafkaPrincipal BOB = new KafkaPrincipal("User", "bob");
    private static final int SMALL = 2_000;
    private static final int LARGE = 1_000_000;

    private final EntityBudget budget = new EntityBudget(100_000_000);

    @Test
    void oneUsersSmallGroupsLeaveTheLastQuarterToOthers() {
        assertThat(fill(ALICE, SMALL)).isEqualTo(37_500);

        assertThat(budget.usedPercent()).isEqualTo(75);
        assertThat(fill(BOB, LARGE)).isEqualTo(2);
        assertThat(fill(BOB, SMALL)).isEqualTo(1_277);
        assertThat(budget.largestOwner()).contains(ALICE);
    }

    @Test
    void largeGroupsLeaveRoomForSmallOnesOfTheSameUser() {
        assertThat(fill(ALICE, LARGE)).isEqualTo(75);

        assertThat(fill(ALICE, SMALL)).isEqualTo(1_388);
    }

    @Test
    void groupsThatExistTakeMembersLongerIfTheirUserHasNotFilledTheMemory() {
        Use bobs = new Use(BOB, LARGE);
        budget.change(Use.NONE, bobs);
        Use alices = new Use(ALICE, 80_000_000);
        budget.change(Use.NONE, alices);
        assertThat(budget.admits(alices, SMALL)).isTrue();
        assertThat(budget.admits(bobs, 2 * LARGE)).isFalse();

        budget.change(Use.NONE, new Use(ALICE, 7_000_000));
        assertThat(budget.admits(alices, SMALL)).isFalse();
        assertThat(budget.admits(bobs, SMALL)).isTrue();
    }

    @Test
    void whatWasLoadedCountsAndBelongsToItsFirstUser() {
        Use loaded = new Use(null, 80_000_000);
        budget.change(Use.NONE, loaded);
        assertThat(budget.admits(new Use(BOB, 0), 3 * LARGE)).isFalse();
        assertThat(budget.largestOwner()).isEmpty();

        Use owned = new Use(ALICE, loaded.bytes());
        budget.change(loaded, owned);
        assertThat(budget.largestOwner()).contains(ALICE);

        budget.change(owned, Use.NONE);
        assertThat(budget.largestOwner()).isEmpty();
        assertThat(budget.usedPercent()).isZero();
    }

    private int fill(KafkaPrincipal owner, long bytesEach) {
        int groups = 0;
        for (; budget.admits(new Use(owner, 0), bytesEach); groups++) {
            budget.change(Use.NONE, new Use(owner, bytesEach));
        }
        return groups;
    }
}
