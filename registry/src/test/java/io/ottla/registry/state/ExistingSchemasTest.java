package io.ottla.registry.state;

import static io.ottla.registry.state.Model.assertRejected;
import static io.ottla.registry.state.Model.json;
import static io.ottla.registry.state.Model.record;
import static io.ottla.registry.state.Model.referring;
import static io.ottla.registry.state.Model.withProperties;
import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.schemas.Reference;
import io.ottla.schemas.SchemaType;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Finding schemas that are registered already, here or by another registry. */
class ExistingSchemasTest {
    private static final String OUTER = json("{'type':'record','name':'Outer','fields':[{'name':'r','type':'R'}]}");
    private static final String BAD_DEFAULT =
            json("{'type':'record','name':'R','fields':[{'name':'a','type':'string','default':null}]}");
    private static final SchemaContent REFERRING = referring(OUTER, new Reference("R", "inner", 1));

    private final Model model = new Model();

    @Test
    void inlinedTypesFindTheVersionWithReferences() {
        model.register("inner", record("a"));
        SchemaVersion outer = model.register("s", REFERRING);
        SchemaContent inlined = referring(OUTER.replace("\"R\"", record("a")));

        assertThat(model.find("s", inlined)).isEqualTo(outer);
        assertThat(model.register("s", inlined)).isEqualTo(outer);
        assertRejected(40403, () -> model.find("s", referring(OUTER.replace("\"R\"", record("b")))));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "false | message M { int32 c = 3; oneof o { int32 a = 1; } } | message M { oneof o { int32 a = 1; } int32 c = 3; }",
                "false | message M {} service S { rpc A (M) returns (M); } | message M {} service S { rpc A (M) returns (M) {} }",
                "true | message M { int32 c = 3; oneof o { int32 a = 1; } } | message M { oneof o { int32 a = 1; } int32 c = 3; }",
                "true | package p; option (p.owner) = 'a'; | package p; option (owner) = 'a';",
                "true | enum E { A = 0; B = 1; C = 2; } | enum E { A = 0; C = 2; B = 1; }",
                "true | message M { reserved 2, 9; reserved 'a', 'b'; } | message M { reserved 9, 2; reserved 'b', 'a'; }",
                "true | import 'google/protobuf/any.proto'; import 'google/protobuf/empty.proto'; message M {}"
                        + " | import 'google/protobuf/empty.proto'; import 'google/protobuf/any.proto'; message M {}"
            },
            quoteCharacter = '`')
    void aProducerFindsItsFileInTheOrderThatAnotherRegistryGaveIt(boolean normalize, String stored, String sent) {
        model.store("s", 7, proto(stored));

        assertThat(model.find("s", proto(sent), normalize).id()).isEqualTo(7);
    }

    @Test
    void theOrderOfMessagesCountsAlsoWhenALookupNormalizes() {
        model.store("s", 7, proto("message A {} message B {}"));

        assertRejected(40403, () -> model.find("s", proto("message B {} message A {}"), true));
    }

    private static SchemaContent proto(String declarations) {
        return SchemaContent.of(SchemaType.PROTOBUF, "syntax = 'proto3'; " + declarations);
    }

    @Test
    void storedReferenceToTheLatestVersionResolves() {
        model.register("inner", record("a"));
        model.store("s", 7, referring(OUTER, new Reference("R", "inner", -1)));

        assertThat(model.find("s", REFERRING).id()).isEqualTo(7);
        assertRejected(42206, () -> model.delete("inner", false));
    }

    @Test
    void oldSchemaDoesNotInheritTheMetadataOfANewerVersion() {
        SchemaVersion first = model.register("s", record("a"));
        model.register("s", withProperties(record("a", "b!"), "{'owner':'x'}"));
        model.mode("s", "READONLY", false);

        assertThat(model.register("s", record("a"))).isEqualTo(first);
    }

    @Test
    void versionPropertyIsUpdatedAndIgnoredInLookups() {
        SchemaVersion first = model.register("s", withProperties(record("a"), "{'confluent:version':'1'}"));

        assertThat(model.register("s", record("a", "b!")).content().property("confluent:version"))
                .contains("2");
        assertThat(model.register("s", record("a"))).isEqualTo(first);
    }

    @Test
    void invalidDefaultIsRejectedOnlyInANewSchema() {
        model.store("s", 7, referring(BAD_DEFAULT));

        assertThat(model.find("s", referring(BAD_DEFAULT)).id()).isEqualTo(7);
        assertThat(model.register("s", BAD_DEFAULT).id()).isEqualTo(7);
        assertRejected(42201, () -> model.register("new", BAD_DEFAULT));
        model.configure("new", "{'validateNewSchemas':false}");
        assertThat(model.register("new", BAD_DEFAULT).id()).isEqualTo(7);
        model.mode("imported", "IMPORT", false);
        assertThat(model.importSchema("imported", BAD_DEFAULT, 9, 1).id()).isEqualTo(9);
    }

    @Test
    void softDeletedReferenceIsRejectedOnlyInANewSchema() {
        model.register("inner", record("a"));
        model.delete("inner", false);
        model.store("s", 7, REFERRING);

        assertThat(model.register("s", REFERRING).id()).isEqualTo(7);
        assertRejected(42201, () -> model.register("new", REFERRING));
    }

    @Test
    void orderOfCustomAvroPropertiesDoesNotMatter() {
        SchemaVersion first = model.register("s", json("{'type':'string','x':1,'y':2}"));

        assertThat(model.find("s", referring(json("{'type':'string','y':2,'x':1}"))))
                .isEqualTo(first);
    }

    @Test
    void softDeletedReferrerBlocksAPermanentDeleteAndAnImport() {
        model.register("inner", record("a"));
        model.register("s", REFERRING);
        model.delete("s", false);
        model.delete("inner", false);

        assertRejected(42206, () -> model.delete("inner", true));
        assertRejected(42206, () -> model.delete("inner", "1", true));
        assertRejected(42206, () -> model.mode("inner", "IMPORT", false));
    }

    @Test
    void enteringImportModeFreesSoftDeletedIds() {
        model.register("s", record("a"));
        model.delete("s", false);
        model.mode("", "IMPORT", false);

        assertThat(model.importSchema("s", record("b"), 1, 1).id()).isEqualTo(1);
    }

    @Test
    void clearRecordOfAContextRemovesItsSoftDeletedVersions() {
        model.register("s", record("a"));
        model.register("live", record("b"));
        model.delete("s", false);

        assertThat(Replay.apply(model.image, new LogEntry.SubjectCleared(SubjectName.GLOBAL))
                        .subjects())
                .containsExactly(SubjectName.of("live"));
    }

    @Test
    void latestIsNeverADeletedVersion() {
        model.register("s", record("a"));
        model.register("s", record("a", "b!"));
        model.delete("s", "2", false);

        assertThat(model.lookups
                        .version(model.image, SubjectName.of("s"), "latest", true)
                        .version())
                .isEqualTo(1);
    }

    @Test
    void registeringAgainReplacesTheSoftDeletedVersion() {
        model.register("s", record("a"));
        model.delete("s", false);
        model.register("s", record("a"));

        assertThat(model.image.versions(SubjectName.of("s")))
                .extracting(SchemaVersion::version)
                .containsExactly(2);
    }
}
