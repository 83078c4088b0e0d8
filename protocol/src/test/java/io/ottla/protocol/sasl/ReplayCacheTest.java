package io.ottla.protocol.sasl;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.protocol.sasl.ReplayCache.Verdict;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.HexFormat;
import org.junit.jupiter.api.Test;

class ReplayCacheTest {
    private static final int CAPACITY = 6_400;
    private static final long LATER_MS = ReplayCache.KEPT_MS + 1;
    private static final String CIPHERTEXT = "c1".repeat(300);

    private final ReplayCache cache = new ReplayCache(CAPACITY);
    private int logins;

    @Test
    void aBusyAddressLeavesAQuarterForTheOthers() throws UnknownHostException {
        assertThat(logInUntilRefused(0, 0)).isEqualTo(4_800);

        for (int address = 1; address <= 16; address++) {
            assertThat(logInUntilRefused(address, 0)).isEqualTo(100);
        }
        assertThat(logInUntilRefused(17, 0)).isZero();
        assertThat(check(0, 18, 0)).isEqualTo(Verdict.REPLAY);
    }

    @Test
    void forgetsOnlyOldLoginsAndOnlyForRoom() throws UnknownHostException {
        assertThat(logInUntilRefused(0, 0)).isEqualTo(4_800);
        assertThat(logInUntilRefused(0, LATER_MS - 1)).isZero();
        assertThat(check(0, 0, LATER_MS)).isEqualTo(Verdict.REPLAY);

        assertThat(logInUntilRefused(1, LATER_MS)).isEqualTo(4_800);

        assertThat(check(3_200, 0, LATER_MS)).isEqualTo(Verdict.REPLAY);
        assertThat(check(3_199, 0, LATER_MS)).isEqualTo(Verdict.NEW);
    }

    @Test
    void findsTheSameAuthenticatorWhateverSurroundsIt() throws LoginFailure {
        ByteBuffer expected = ByteBuffer.wrap(HexFormat.of().parseHex(CIPHERTEXT));
        String octets = element("04", CIPHERTEXT);

        assertThat(Authenticators.ciphertext(token("", octets))).isEqualTo(expected);
        assertThat(Authenticators.ciphertext(token("a103020107", octets))).isEqualTo(expected);
        assertThat(Authenticators.ciphertext(token("", octets + "0401ff"))).isEqualTo(expected);
    }

    @Test
    void refusesAnAuthenticatorThatIsCutOrInPieces() {
        byte[] whole = token("", element("04", CIPHERTEXT));
        for (int length = 0; length < whole.length; length++) {
            assertMalformed(Arrays.copyOf(whole, length));
        }
        assertMalformed(token("", element("24", element("04", CIPHERTEXT))));
        assertMalformed(token("", "0480" + CIPHERTEXT + "0000"));
        assertMalformed(token("", "0484ffffffff"));
    }

    private static void assertMalformed(byte[] token) {
        assertThatThrownBy(() -> Authenticators.ciphertext(token)).isInstanceOf(LoginFailure.class);
    }

    private static byte[] token(String keyVersion, String cipher) {
        String authenticator = element("30", "a003020112" + keyVersion + element("a2", cipher));
        String fields = "a003020105a10302010ea20703050000000000" + element("a3", "77".repeat(900));
        String request = element("6e", element("30", fields + element("a4", authenticator)));
        return HexFormat.of().parseHex(element("60", "06092a864886f7120102020100" + request));
    }

    private static String element(String tag, String content) {
        return tag + "82%04x".formatted(content.length() / 2) + content;
    }

    private int logInUntilRefused(int address, long nowMs) throws UnknownHostException {
        int before = logins;
        while (logins - before <= CAPACITY && check(logins, address, nowMs) == Verdict.NEW) {
            logins++;
        }
        return logins - before;
    }

    private Verdict check(int login, int address, long nowMs) throws UnknownHostException {
        InetAddress client = InetAddress.getByAddress(new byte[] {127, 0, 0, (byte) address});
        return cache.check(ByteBuffer.allocate(Integer.BYTES).putInt(0, login), client, nowMs);
    }
}
