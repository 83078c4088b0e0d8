package io.ottla.streams.store;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HexFormat;
import org.apache.kafka.common.header.Headers;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.apache.kafka.common.utils.Bytes;
import org.apache.kafka.streams.kstream.Windowed;
import org.apache.kafka.streams.kstream.internals.SessionWindow;
import org.apache.kafka.streams.query.Position;
import org.junit.jupiter.api.Test;

/** These bytes are in users' files and topics. */
class StoredFormatsTest {
    private static final HexFormat HEX = HexFormat.of();
    private static final Bytes KEY = Bytes.wrap(new byte[] {0x6b, 0});
    private static final byte[] VALUE = {0x76};

    private static byte[] hex(String spaced) {
        return HEX.parseHex(spaced.replace(" ", ""));
    }

    @Test
    void values() {
        Headers headers = new RecordHeaders().add("a", new byte[] {9}).add("b", null);
        byte[] stored = hex("10 04 0261 0209 0262 01 0000000000000007 76");
        assertThat(ValueFormat.HEADERS.encode(VALUE, 7, headers)).isEqualTo(stored);
        assertThat(ValueFormat.HEADERS.headers(stored)).isEqualTo(headers);
        assertThat(ValueFormat.HEADERS.convert(stored, ValueFormat.TIMESTAMPED)).isEqualTo(hex("0000000000000007 76"));
        assertThat(ValueFormat.SESSION_HEADERS.encode(VALUE, 7, headers)).isEqualTo(hex("10 04 0261 0209 0262 01 76"));
        assertThat(ValueFormat.PLAIN.convert(VALUE, ValueFormat.HEADERS)).isEqualTo(hex("00 ffffffffffffffff 76"));
    }

    @Test
    void headersThatNeedLongLengths() {
        Headers headers = new RecordHeaders().add("\u20ac".repeat(50), new byte[20_000]);
        byte[] stored = ValueFormat.HEADERS.encode(VALUE, 7, headers);
        assertThat(stored).startsWith(hex("f8ba02 02 ac02"));
        assertThat(ValueFormat.HEADERS.headers(stored)).isEqualTo(headers);
        assertThat(ValueFormat.HEADERS.value(stored)).isEqualTo(VALUE);
    }

    @Test
    void changelogKeys() {
        byte[] window = hex("6b00 0000000000000005 00000002");
        assertThat(ChangelogKeys.ofWindow(KEY, 5, 2)).isEqualTo(window);
        assertThat(ChangelogKeys.window(window)).isEqualTo(new Slots.Slot(KEY, 5, 2));
        byte[] session = hex("6b00 0000000000000005 0000000000000003");
        assertThat(ChangelogKeys.ofSession(new Windowed<>(KEY, new SessionWindow(3, 5))))
                .isEqualTo(session);
        assertThat(ChangelogKeys.session(session)).isEqualTo(new Slots.Slot(KEY, 5, 3));
    }

    @Test
    void segmentedKeys() {
        byte[] stored = hex("0000000000000001 6b0001 0000 0000000000000005 0000000000000002");
        assertThat(OrderedKeys.encode(1, KEY, 5, 2)).isEqualTo(stored);
        assertThat(OrderedKeys.key(stored)).isEqualTo(KEY);
    }

    @Test
    void versions() {
        assertThat(VersionFormat.slot(KEY, 5)).isEqualTo(hex("0000000000000000 6b0001 0000 7ffffffffffffffa"));
        assertThat(VersionFormat.stored(VALUE, 5, false)).isEqualTo(hex("0000000000000005 76"));
        assertThat(VersionFormat.stored(VALUE, 5, true)).isEqualTo(hex("ffffffffffffffff 76"));
        assertThat(VersionFormat.stored(null, 5, false)).isEmpty();
    }

    @Test
    void positions() {
        Position position = Position.emptyPosition().withComponent("t", 2, 9);
        String stored = "00 00000001 00000001 74 00000001 00000002 0000000000000009";
        assertThat(PositionFormat.encode(position)).isEqualTo(hex(stored));
        // Kafka's library pads the header with zeros.
        assertThat(PositionFormat.decode(hex(stored + "0000"))).isEqualTo(position);
        assertThat(PositionFormat.decode(hex("00 00000001 7fffffff")).isEmpty()).isTrue();
    }
}
