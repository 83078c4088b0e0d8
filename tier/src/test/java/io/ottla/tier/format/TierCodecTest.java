package io.ottla.tier.format;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.storage.epoch.EpochStart;
import io.ottla.tier.store.StoreException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import org.junit.jupiter.api.Test;

class TierCodecTest {
    private static final Manifest MANIFEST = new Manifest(
            new TopicFacts("orders", 3, 2, Map.of("retention.ms", "-1")),
            1_700_000_000_000L,
            5,
            1L << 33,
            List.of(new EpochStart(4, 5)),
            List.of(),
            List.of(new Entry(0, 1L << 33, 1L << 40, -1, 77, "c/t/0/d/stem", 2, -9)),
            List.of("old/topic"));

    /** What level 3 has written. Every later version must read it. */
    private static final String WRITTEN = """
            T1RUUgAX9wUAAdkBAL9ldG9waWO/ZG5hbWVmb3JkZXJzanBhcnRpdGlvbnMDcXJlcGxpY2F0aW9uRmFjdG9yAmhzZXR0aW5nc79s
            cmV0ZW50aW9uLm1zYi0x//9pd3JpdHRlbk1zGwAAAYvP5WgAZXN0YXJ0BWNlbmQbAAAAAgAAAABmZXBvY2hzgb9lZXBvY2gEZm9m
            ZnNldAX/ZXBhZ2VzgGdlbnRyaWVzgb9rZmlyc3RPZmZzZXQAam5leHRPZmZzZXQbAAAAAgAAAABlYnl0ZXMbAAABAAAAAABubWF4
            VGltZXN0YW1wTXMgaG5ld2VzdE1zGE1kc3RlbWxjL3QvMC9kL3N0ZW1mcGllY2VzAmhjaGVja3N1bSj/Z2Fkb3B0ZWSBaW9sZC90
            b3BpY/8=
            """;

    private static Manifest decode(byte[] bytes) throws StoreException {
        return TierCodec.decode("key", bytes, OptionalInt.empty(), Manifest.class);
    }

    @Test
    void readsWhatItWritesAndWhatWasWritten() throws IOException {
        assertThat(decode(TierCodec.encode(MANIFEST))).isEqualTo(MANIFEST);
        assertThat(decode(Base64.getMimeDecoder().decode(WRITTEN))).isEqualTo(MANIFEST);
    }

    @Test
    void noticesEveryChangedBitAndEveryCut() throws IOException {
        byte[] bytes = TierCodec.encode(MANIFEST);
        for (int bit = 0; bit < 8 * bytes.length; bit++) {
            byte[] changed = bytes.clone();
            changed[bit / 8] ^= (byte) (1 << bit % 8);
            byte[] cut = Arrays.copyOf(bytes, bit / 8);

            assertThatThrownBy(() -> decode(changed)).hasMessage("the object key has a wrong checksum");
            assertThatThrownBy(() -> decode(cut)).hasMessage("the object key has a wrong checksum");
        }
    }

    @Test
    void noticesAnotherIntactObject() throws IOException {
        byte[] bytes = TierCodec.encode(MANIFEST);
        OptionalInt other = OptionalInt.of(TierCodec.checksum(bytes) + 1);

        assertThatThrownBy(() -> TierCodec.decode("key", bytes, other, Manifest.class))
                .hasMessageContaining("wrong checksum");
    }

    @Test
    void namesANewerFormat() throws IOException {
        ByteBuffer bytes = ByteBuffer.wrap(TierCodec.encode(MANIFEST)).putShort(8, (short) 2);
        bytes.putInt(4, TierCodec.checksum(bytes.array()));

        assertThatThrownBy(() -> decode(bytes.array())).hasMessageContaining("upgrade this node");
    }
}
