package io.ottla.actors.membership.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.actors.remote.NodeAddress;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class JoinAttemptsTest {
    private static final MemberAt SELF = new MemberAt(new NodeAddress("self", 1), 1);
    private static final MemberAt A = new MemberAt(new NodeAddress("a", 1), 2);
    private static final MemberAt B = new MemberAt(new NodeAddress("b", 1), 3);
    private static final MemberAt STRANGER_AT_A = new MemberAt(A.address(), 4);

    private final JoinAttempts attempts = new JoinAttempts(SELF);

    @Test
    void asksOneMemberEachSecondAndThenTheNext() {
        List<String> asked = new ArrayList<>();
        for (long now = 0; now <= 4_400; now += 200) {
            long at = now;
            attempts.ask(List.of(A.address(), B.address()), now).ifPresent(to -> asked.add(to.host() + at));
        }

        assertThat(asked).containsExactly("a0", "a1000", "a2000", "a3000", "b3200", "b4200");
    }

    @Test
    void asksAnotherAtOnceWhenTheFirstIsNoLongerUp() {
        assertThat(attempts.ask(List.of(A.address(), B.address()), 0)).contains(A.address());
        assertThat(attempts.ask(List.of(B.address()), 200)).contains(B.address());
    }

    @Test
    void knowsItsClusterByIncarnationsAndNotByAddresses() {
        attempts.heard(A, List.of(A, B));

        assertThat(attempts.isAmongStrangers(List.of())).isFalse();
        assertThat(attempts.isAmongStrangers(List.of(SELF, B))).isFalse();
        assertThat(attempts.isAmongStrangers(List.of(SELF, STRANGER_AT_A, B))).isFalse();
        assertThat(attempts.isAmongStrangers(List.of(SELF, STRANGER_AT_A))).isTrue();
    }

    @Test
    void staysInTheMembershipThatItHasBegun() {
        attempts.begin(0);

        assertThat(attempts.isAmongStrangers(List.of(SELF, A))).isFalse();
    }

    @Test
    void isRemovedOnlyByItsClusterAndOnlyAfterItHasAsked() {
        attempts.heard(A, List.of(A));
        assertThat(attempts.isRemovedBy(A, List.of())).isFalse();

        assertThat(attempts.ask(List.of(A.address()), 0)).isPresent();
        assertThat(attempts.isRemovedBy(A, List.of())).isTrue();
        assertThat(attempts.isRemovedBy(B, List.of(SELF, A, B))).isTrue();
        assertThat(attempts.isRemovedBy(STRANGER_AT_A, List.of(SELF, A))).isFalse();
    }

    @Test
    void isForgottenWhenNoMemberHasNamedItForTenSeconds() {
        MemberAt formerSelf = new MemberAt(SELF.address(), 9);

        assertThat(attempts.isForgotten(List.of(B), 60_000)).isFalse();
        assertThat(attempts.isForgotten(List.of(A, B, SELF), 69_000)).isFalse();
        assertThat(attempts.isForgotten(List.of(B), 80_000)).isFalse();
        assertThat(attempts.isForgotten(List.of(B), 90_000)).isFalse();
        assertThat(attempts.isForgotten(List.of(B, formerSelf), 90_001)).isTrue();
    }

    @Test
    void isStrandedWhenNobodyHasBeenUpForFiveSeconds() {
        assertThat(attempts.isStranded(60_000)).isFalse();

        assertThat(attempts.ask(List.of(A.address()), 60_000)).isPresent();
        assertThat(attempts.isStranded(65_000)).isFalse();
        assertThat(attempts.isStranded(65_001)).isTrue();
    }
}
