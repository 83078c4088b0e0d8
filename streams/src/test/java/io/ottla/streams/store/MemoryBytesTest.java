package io.ottla.streams.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.apache.kafka.streams.errors.InvalidStateStoreException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class MemoryBytesTest {

    @Test
    void readsFailAfterClose() {
        MemoryBytes bytes = new MemoryBytes(MemoryBytes.UNLIMITED);
        byte[] key = {1};
        bytes.put(key, key);
        var scan = bytes.scan(key, null, false);
        bytes.close();
        assertThatThrownBy(scan::next).isInstanceOf(InvalidStateStoreException.class);
        assertThatThrownBy(() -> bytes.get(key)).isInstanceOf(InvalidStateStoreException.class);
    }

    /** A retry queue puts each entry back at its end. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aScanMeetsNoKeyThatIsAddedAfterItsStart(boolean reverse) {
        MemoryBytes bytes = new MemoryBytes(MemoryBytes.UNLIMITED);
        int step = reverse ? -10 : 10;
        IntStream.of(60, 61, 62).forEach(key -> bytes.put(bytes(key), bytes(0)));

        List<Integer> met = new ArrayList<>();
        for (var scan = bytes.scan(bytes(0), null, reverse); scan.hasNext() && met.size() < 9; ) {
            int key = scan.next().key[0];
            met.add(key);
            bytes.put(bytes(key), null);
            bytes.put(bytes(key + step), bytes(0));
        }

        assertThat(met).isEqualTo(reverse ? List.of(62, 61, 60) : List.of(60, 61, 62));
    }

    @Test
    void aScanShowsThePresentValuesOfTheKeysThatItBeganWith() {
        MemoryBytes bytes = new MemoryBytes(MemoryBytes.UNLIMITED);
        IntStream.rangeClosed(1, 5).forEach(key -> bytes.put(bytes(key), bytes(0)));
        var scan = bytes.scan(bytes(1), bytes(9), false);
        scan.next();

        bytes.put(bytes(9), bytes(0));
        bytes.put(bytes(3), null);
        bytes.put(bytes(4), null);
        bytes.put(bytes(4), bytes(7));
        bytes.put(bytes(5), bytes(8));

        assertThat(Cursor.drain(scan))
                .extracting(entry -> entry.key[0] + "=" + entry.value[0])
                .containsExactly("2=0", "4=7", "5=8");
    }

    private static byte[] bytes(int number) {
        return new byte[] {(byte) number};
    }
}
