package io.ottla.streams.task;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.streams.topology.Layout;
import java.util.Base64;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class OffsetMetadataTest {
    /** Version 2, partition time 1000, and the progress 5 of "p". */
    private static final String KAFKAS =
            "02" + "00000000000003e8" + "00000001" + "00000001" + "70" + "0000000000000005";

    private static final OffsetMetadata.Marks MARKS = new OffsetMetadata.Marks(
            Optional.of(Placement.INNER), Optional.of(Layout.KAFKA), Optional.of(Set.of(7, -1)));

    @Test
    void marksFollowKafkasFields() {
        String plain = OffsetMetadata.encode(1000, Map.of("p", 5L));
        assertThat(plain).isEqualTo(base64(KAFKAS));
        String marked = OffsetMetadata.withMarks(plain, MARKS);
        assertThat(marked).isEqualTo(base64(KAFKAS + "49" + "4b" + "43" + "00000002" + "ffffffff" + "00000007"));
        assertThat(OffsetMetadata.marks(marked)).isEqualTo(MARKS);
        Map<String, Long> progress = new HashMap<>();
        assertThat(OffsetMetadata.decode(marked, progress)).isEqualTo(1000);
        assertThat(progress).isEqualTo(Map.of("p", 5L));
    }

    @Test
    void marksOfALaterReleaseAndTextsOfOtherProgramsAreIgnored() {
        assertThat(OffsetMetadata.marks(base64(KAFKAS + "57" + "5a" + "49")).placement())
                .contains(Placement.WHOLE);
        assertThat(OffsetMetadata.marks("set by hand")).isEqualTo(OffsetMetadata.Marks.NONE);
    }

    private static String base64(String hex) {
        return Base64.getEncoder().encodeToString(HexFormat.of().parseHex(hex));
    }
}
