package io.ottla.protocol.sasl;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetAddress;
import java.net.UnknownHostException;
import org.junit.jupiter.api.Test;

class ReplayBudgetTest {
    private static final int CAPACITY = 6_400;

    private final ReplayBudget budget = new ReplayBudget(CAPACITY);

    @Test
    void aBusyAddressLeavesAQuarterForTheOthers() throws UnknownHostException {
        assertThat(logInUntilRefused(0, 0)).isEqualTo(4_800);

        for (int address = 1; address <= 16; address++) {
            assertThat(logInUntilRefused(address, 0)).isEqualTo(100);
        }
        assertThat(logInUntilRefused(17, 0)).isZero();
    }

    @Test
    void hasRoomAgainWhenTheJdkHasForgotten() throws UnknownHostException {
        assertThat(logInUntilRefused(0, 0)).isEqualTo(4_800);
        assertThat(logInUntilRefused(0, ReplayBudget.REMEMBERED_MS)).isZero();

        assertThat(logInUntilRefused(1, ReplayBudget.REMEMBERED_MS + 1)).isEqualTo(4_800);
        assertThat(logInUntilRefused(0, ReplayBudget.REMEMBERED_MS + 1)).isEqualTo(100);
    }

    private int logInUntilRefused(int number, long nowMs) throws UnknownHostException {
        InetAddress client = InetAddress.getByAddress(new byte[] {127, 0, 0, (byte) number});
        int logins = 0;
        while (logins <= CAPACITY && budget.hasRoomFor(client, nowMs)) {
            budget.remember(client, nowMs);
            logins++;
        }
        return logins;
    }
}
