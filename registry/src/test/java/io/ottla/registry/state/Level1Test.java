package io.ottla.registry.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.schemas.Reference;
import io.ottla.schemas.SchemaType;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Schemas and settings that were stored at {@code ottla.version} 1. */
class Level1Test {
    private static final SchemaContent INLINE = proto("message M { map<string, string> m = 1; message A {} }");
    private static final SchemaContent EXPLICIT = proto("message M { repeated .M.MEntry m = 1;"
            + " message MEntry { option map_entry = true; string key = 1; string value = 2; } message A {} }");
    private static final String MONEY = "google/type/money.proto";

    private final Model model = new Model();

    @Test
    void otherMessageIndexesGetAnotherId() {
        SchemaVersion inline = model.register("s", INLINE);
        Model.assertRejected(40403, () -> model.find("s", EXPLICIT));
        assertThat(model.register("s", EXPLICIT).id()).isNotEqualTo(inline.id());
    }

    @Test
    void lookupFindsTheInlinedMapOfLevel1() {
        SchemaVersion inline = registerAtLevel1(INLINE);
        assertThat(model.find("s", EXPLICIT)).isEqualTo(inline);
    }

    @Test
    void lookupFindsTheShortenedNamesOfLevel1() {
        SchemaVersion stored = registerAtLevel1(proto("package p; message M { repeated p.M m = 1; }"));

        assertThat(model.find("s", proto("package p; message M { repeated .p.M m = 1; }")))
                .isEqualTo(stored);
    }

    @Test
    void contextsThatInheritedFromTheDefaultOneAreNamed() {
        model.register(":.c:s", INLINE);
        model.level("", CompatibilityLevel.FULL);
        model.configure("s", "{'normalize':true}");
        assertThat(model.image.scopesChangedSinceLevel1())
                .as("without a schema of that level")
                .isEmpty();

        registerAtLevel1(INLINE);

        assertThat(model.image.scopesChangedSinceLevel1()).containsExactly(SubjectName.of(":.c:"));
    }

    @Test
    void referenceToABuiltInFileMayBeLeftOut() {
        model.register("money", proto("package google.type; message Money {}"));
        model.register("common", proto("message C {}"));
        Reference common = new Reference("common.proto", "common", 1);
        String text = "import '" + MONEY + "'; import 'common.proto'; message M { google.type.Money m = 1; }";
        SchemaVersion stored = registerAtLevel1(proto(text, new Reference(MONEY, "money", 1), common));
        assertThat(model.register("s", proto(text, common))).isEqualTo(stored);
    }

    private SchemaVersion registerAtLevel1(SchemaContent content) {
        SchemaVersion now =
                model.decide(model.image, Model.request("s", content)).answer();
        SchemaVersion then = new SchemaVersion(
                now.subject(),
                now.version(),
                now.id(),
                now.content(),
                false,
                0,
                now.content().fingerprint());
        return model.apply(new Decision<>(List.of(new LogEntry.SchemaPut(then)), then));
    }

    private static SchemaContent proto(String text, Reference... references) {
        return new SchemaContent(SchemaType.PROTOBUF, "syntax = 'proto3'; " + text, List.of(references), null, null);
    }
}
