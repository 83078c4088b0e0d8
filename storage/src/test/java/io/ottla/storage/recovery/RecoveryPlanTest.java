package io.ottla.storage.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.storage.recovery.Range.Finding;
import io.ottla.storage.recovery.Range.Note;
import io.ottla.storage.recovery.RecoveryCase.Bytes;
import io.ottla.storage.recovery.RecoveryCase.Result;
import io.ottla.storage.recovery.RecoveryPlan.Step;
import io.ottla.storage.recovery.Trust.Place;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RecoveryPlanTest {
    private record Facts(Finding finding, Note note, Place place) {
        RecoveryCase decided() {
            return RecoveryCase.of(finding, note, place);
        }
    }

    private static List<Facts> allFacts() {
        List<Facts> all = new ArrayList<>();
        for (Finding finding : Finding.values()) {
            for (Note note : Note.values()) {
                Arrays.stream(Place.values()).forEach(place -> all.add(new Facts(finding, note, place)));
            }
        }
        return all;
    }

    @Test
    void eachCombinationOfFactsHasExactlyOneCaseAndEachCaseIsUsed() {
        assertThat(allFacts())
                .allSatisfy(facts -> assertThat(RecoveryCase.fitting(facts.finding(), facts.note(), facts.place()))
                        .hasSize(1));
        assertThat(allFacts().stream().map(Facts::decided).distinct()).containsExactlyInAnyOrder(RecoveryCase.values());
    }

    @Test
    void onlyAnUnflushedEndWithoutAnIntactBatchIsDeleted() {
        assertThat(allFacts().stream().filter(facts -> facts.decided().bytes() == Bytes.DELETED))
                .allSatisfy(facts -> {
                    assertThat(facts.finding()).isEqualTo(Finding.DAMAGED_END);
                    assertThat(facts.place()).isIn(Place.COMMITTED, Place.UNFLUSHED);
                });
    }

    @Test
    void noLossInFlushedBytesOrAtANotedHoleEndsTheLog() {
        assertThat(allFacts().stream().filter(facts -> facts.decided().result() == Result.END))
                .allMatch(facts -> facts.finding() == Finding.DOUBTFUL
                        || (facts.place() != Place.FLUSHED && facts.note() != Note.HOLE));
    }

    @Test
    void notesWithoutAGapLetNoLossPassForOne() {
        assertThat(allFacts().stream().filter(facts -> facts.decided().result() == Result.GAP))
                .allMatch(facts -> facts.finding() == Finding.MISSING
                        && (facts.note() == Note.GAP || facts.note() == Note.UNSURE));
    }

    /** The log has the offsets 0 to 29, and something is wrong with 10 to 19. */
    @ParameterizedTest
    @CsvSource({
        "MISSING, 0, 20, 0, 0, MISSING_RECORDS INTACT, 30",
        "MISSING, 0, 19, 0, 0, LOST_TAIL BEHIND_END, 10",
        "DAMAGED, 0, 11, 0, 0, DAMAGED_TAIL BEHIND_END, 10",
        "DAMAGED, 0, 10, 11, 0, DAMAGED_TAIL BEHIND_END, 10",
        "DAMAGED, 0, 10, 10, 0, UNFLUSHED_DAMAGE BEHIND_END, 10",
        "UNUSABLE, 0, 10, 25, 0, UNUSABLE_TAIL BEHIND_END MISSING_RECORDS, 25",
        "INTACT, 0, 0, 0, 35, INTACT INTACT MISSING_RECORDS, 35",
        "OVERLAP, 0, 30, 0, 0, BEHIND_END BEHIND_END, 10",
        "MISSING, 10, 0, 0, 0, LOST_TAIL BEHIND_END, 10",
        "MISSING, 11, 0, 0, 0, BELOW_START BELOW_START, 11"
    })
    void plansALog(
            Finding finding, long logStart, long recoveryPoint, long watermark, long holeEnd, String cases, long end) {
        List<Range> ranges =
                List.of(range(0, 10, Finding.INTACT), range(10, 20, finding), range(20, 30, Finding.INTACT));

        RecoveryPlan plan = RecoveryPlan.of(ranges, Trust.of(false, logStart, recoveryPoint, watermark, 0, holeEnd));

        assertThat(plan.steps().stream().skip(1).map(Step::of).map(RecoveryCase::name))
                .containsExactly(cases.split(" "));
        assertThat(plan.endOffset()).isEqualTo(end);
    }

    @Test
    void aCleanShutdownDoesNotMakeADamagedEndAHole() {
        List<Range> ranges = List.of(range(0, 10, Finding.INTACT), range(10, Range.OPEN_END, Finding.DAMAGED_END));

        RecoveryPlan plan = RecoveryPlan.of(ranges, Trust.of(true, 0, 0, 0, 0, 0));

        assertThat(plan.has(RecoveryCase.DAMAGED_TAIL)).isTrue();
        assertThat(plan.ranges(Result.HOLE)).isEmpty();
    }

    @Test
    void damagedBytesBetweenTwoConsecutiveOffsetsAreNoHole() {
        List<Range> ranges =
                List.of(range(0, 10, Finding.INTACT), range(10, 10, Finding.DAMAGED), range(10, 20, Finding.INTACT));

        RecoveryPlan plan = RecoveryPlan.of(ranges, Trust.of(true, 0, 0, 0, 0, 0));

        assertThat(plan.has(RecoveryCase.DAMAGED_RECORDS)).isTrue();
        assertThat(plan.ranges(Result.HOLE)).isEmpty();
    }

    @Test
    void theManualsTableListsEachCaseWithItsResultAndItsBytes() throws IOException {
        List<String> rows = Files.readAllLines(Path.of("../docs/internals/disks.md")).stream()
                .filter(line -> line.matches("\\| `[A-Z_]+` \\|.*"))
                .map(line -> line.split(" \\| "))
                .map(cells -> cells[0] + " " + cells[2] + " " + cells[3].split("[,;|]")[0].strip())
                .toList();

        assertThat(rows)
                .containsExactlyElementsOf(Arrays.stream(RecoveryCase.values())
                        .map(one -> "| `" + one + "` " + words(one.result()) + " " + words(one.bytes()))
                        .toList());
    }

    private static String words(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }

    private static Range range(long from, long to, Finding finding) {
        return new Range(0, 0, 0, from, to, finding, Note.NOTHING);
    }
}
