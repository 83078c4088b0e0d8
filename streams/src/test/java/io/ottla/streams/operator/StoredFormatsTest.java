package io.ottla.streams.operator;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.streams.task.Origin;
import java.util.HexFormat;
import java.util.Map;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.common.utils.Bytes;
import org.junit.jupiter.api.Test;

/** These bytes are in users' topics, and Kafka's library reads them. */
class StoredFormatsTest {
    private static final byte[] KEY = {0x6b};
    private static final byte[] VALUE = {0x76};
    private static final String HASH = "ab".repeat(16);

    private static byte[] hex(String spaced) {
        return HexFormat.of().parseHex(spaced.replace(" ", ""));
    }

    @Test
    void bufferedUpdates() {
        Origin source = new Origin("t", 2, 3, 4, new RecordHeaders().add("h", null), null, null);
        byte[] stored = hex("0000000000000004 0000000000000003 00000001 74 00000002 00000001 00000001 68 ffffffff"
                + "00000001 6b fffffffe 00000001 76 0000000000000005");
        assertThat(new BufferedUpdate(source, KEY, KEY, VALUE, 5).encode()).isEqualTo(stored);
        assertThat(BufferedUpdate.decode(stored).encode()).isEqualTo(stored);
        assertThat(BufferedUpdate.versionHeaders().lastHeader("v").value()).containsExactly(3);
    }

    @Test
    void graceKeys() {
        Bytes stored = Bytes.wrap(hex("00 0000000000000005 6b 00000002"));
        assertThat(GraceKey.encode(5, KEY, 2)).isEqualTo(stored);
        assertThat(GraceKey.key(stored)).isEqualTo(KEY);
        assertThat(stored).isStrictlyBetween(GraceKey.before(5), GraceKey.before(6));
    }

    @Test
    void unmatchedRecords() {
        assertThat(UnmatchedFormat.key(5, true, KEY).get()).isEqualTo(hex("0000000000000005 01 6b"));
        byte[] list = hex("01 00000002 00000002 00 76 00000001 00");
        assertThat(UnmatchedFormat.plus(UnmatchedFormat.plus(null, false, VALUE), false, new byte[0]))
                .isEqualTo(list);
        assertThat(UnmatchedFormat.values(list)).containsExactly(VALUE, new byte[0]);
    }

    @Test
    void subscriptions() {
        var request = new Subscription(Subscription.Instruction.ANSWER_ALWAYS, hex(HASH), KEY, 3);
        assertThat(request.encode()).isEqualTo(hex("01 02" + HASH + "6b 00000003"));
        assertThat(Subscription.decode(request.encode()).encode()).isEqualTo(request.encode());
        assertThat(request.storeKey(VALUE).get()).isEqualTo(hex("00000001 76 6b"));
        assertThat(request.answer(VALUE).bytes().get()).isEqualTo(hex("00" + HASH + "76"));

        Subscription old = Subscription.decode(hex("80 01 6b"));
        assertThat(old.instruction()).isEqualTo(Subscription.Instruction.DELETE_AND_ANSWER);
        assertThat(old.leftKey()).isEqualTo(KEY);
        assertThat(old.answer(null)).isEqualTo(new ForeignKeyJoin.Answer(Bytes.wrap(hex("80")), null));
        assertThatThrownBy(() -> Subscription.decode(hex("82 01 6b"))).hasMessageContaining("version 2");
    }

    @SuppressWarnings("unchecked") // The engine is untyped.
    @Test
    void changes() {
        ChangeSerde serde = new ChangeSerde((Serde<Object>) (Serde<?>) Serdes.String());
        Map.of(
                        "6b 00",
                        new Change(null, "k", true),
                        "76 01",
                        new Change("v", null, true),
                        "02 76 6b 02",
                        new Change("v", "k", true))
                .forEach((stored, change) -> {
                    assertThat(serde.serialize("t", change)).isEqualTo(hex(stored));
                    assertThat(serde.deserialize("t", hex(stored))).isEqualTo(change);
                });
    }
}
