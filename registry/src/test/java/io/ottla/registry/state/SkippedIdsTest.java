package io.ottla.registry.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.parts.SchemaIdGaps;
import io.ottla.schemas.SchemaType;
import org.junit.jupiter.api.Test;

/** Safety rule D1. */
class SkippedIdsTest {
    private static final int SKIPPED = 33_000_000;

    private final Model model = new Model();

    @Test
    void newSchemasOfEveryContextGoOnAboveTheSkippedIdsAndOldOnesKeepTheirs() {
        model.register("orders", Model.record("a"));

        assertThat(register("orders", "a", SKIPPED)).isEqualTo(1);
        assertThat(model.log).as("a schema that exists writes nothing").hasSize(1);
        assertThat(register("users", "b", SKIPPED)).isEqualTo(SKIPPED + 1);
        assertThat(register("items", "c", SKIPPED)).isEqualTo(SKIPPED + 2);
        assertThat(register(":.new:items", "d", SKIPPED)).isEqualTo(SKIPPED + 1);
        assertThat(register("later", "e", SKIPPED + 1_000_000)).isEqualTo(SKIPPED + 1_000_001);
    }

    @Test
    void importedIdsAboveThemAreSkippedToo() {
        model.mode("orders", "IMPORT", true);
        model.importSchema("orders", Model.record("a"), 100_000_000, 1);

        assertThat(register("users", "b", SKIPPED)).isEqualTo(100_000_000 + SKIPPED + 1);
        assertThat(register("items", "c", SKIPPED)).isEqualTo(100_000_000 + SKIPPED + 2);
    }

    @Test
    void eachLongStopLeavesOneGapOfItsLength() {
        model.register("orders", Model.record("a"));

        assertThat(register("users", "b", new SchemaIdGaps(0, 600, 40_000_000))).isEqualTo(602);
        assertThat(register("items", "c", new SchemaIdGaps(0, 600, 40_000_000))).isEqualTo(603);
        assertThat(register(":.new:items", "d", new SchemaIdGaps(0, 600, 40_000_000)))
                .isEqualTo(601);
        assertThat(register("later", "e", new SchemaIdGaps(0, 1_000, 40_000_450)))
                .isEqualTo(603 + 450 + 1);
    }

    @Test
    void aStopLeavesItsGapAboveTheIdsOfARecovery() {
        assertThat(register("users", "b", SKIPPED)).isEqualTo(SKIPPED + 1);

        assertThat(register("items", "c", new SchemaIdGaps(SKIPPED, 600, 40_000_000)))
                .isEqualTo(SKIPPED + 602);
    }

    private int register(String subject, String field, int skipped) {
        return register(subject, field, new SchemaIdGaps(skipped, 0, 0));
    }

    private int register(String subject, String field, SchemaIdGaps skipped) {
        Registration.Request request = Model.request(subject, SchemaContent.of(SchemaType.AVRO, Model.record(field)));
        return model.apply(SkippedIds.decide(model.image, skipped, image -> model.decide(image, request)))
                .id();
    }
}
