package io.ottla.schemas.protobuf;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.Descriptors.FileDescriptor;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Files as serializers send them: printed from generated code, with known imports. */
class GeneratedFilesTest {
    private static final String INLINE_MAP = "message M { map<string, string> m = 1; message Inner {} }";
    private static final String EXPLICIT_MAP = "message M { repeated .M.MEntry m = 1;"
            + " message MEntry { option map_entry = true; string key = 1; string value = 2; } message Inner {} }";

    @ParameterizedTest
    @ValueSource(
            strings = {
                "calendar_period",
                "color",
                "date",
                "datetime",
                "dayofweek",
                "decimal",
                "expr",
                "fraction",
                "interval",
                "latlng",
                "money",
                "month",
                "phone_number",
                "postal_address",
                "quaternion",
                "timeofday"
            })
    void importsGoogleTypesWithoutAReference(String name) {
        FileDescriptor imported = parse("import 'google/type/" + name + ".proto';")
                .file()
                .getDependencies()
                .get(0);
        String text = ProtobufLanguage.print(imported);

        assertThat(new ProtobufLanguage().parse(text, List.of(), true).canonicalText())
                .isEqualTo(text)
                .contains("package google.type;");
    }

    @Test
    void importsVariantWithoutAReference() {
        assertThat(parse("import 'confluent/type/variant.proto'; message M { confluent.type.Variant v = 1; }")
                        .topLevelFields())
                .containsExactly("v");
    }

    @Test
    void parsesFullyQualifiedTypesAfterKeywords() {
        assertThat(parse(
                                "message M { repeated .M a = 1; optional .M b = 2; } service S { rpc R (stream .M) returns (.M); }")
                        .canonicalText())
                .contains("repeated .M a", "optional .M b", "stream .M");
    }

    @Test
    void printingKeepsTheIndexesOfNestedMessages() {
        assertThat(innerIndexes(INLINE_MAP)).containsExactly(4, 0, 0);
        assertThat(innerIndexes(EXPLICIT_MAP)).containsExactly(4, 0, 2);
        assertThat(parse(EXPLICIT_MAP).identity())
                .isNotEqualTo(parse(INLINE_MAP).identity());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "int32 value = 2; string key = 1;",
                "string key = 1; int32 value = 2; int32 third = 3;",
                "string key = 5; int32 value = 6;",
                "string key = 1; repeated int32 value = 2;"
            })
    void printingKeepsTheFieldsOfAMapEntryOfAnotherShape(String fields) {
        ProtobufSchema given = parse(
                "message M { repeated MEntry m = 1; message MEntry { option map_entry = true; " + fields + " } }");

        FileDescriptor stored = new ProtobufLanguage()
                .parse(given.canonicalText(), List.of(), false)
                .file();

        assertThat(stored.toProto().getMessageType(0).getNestedType(0).getFieldList())
                .isEqualTo(given.file()
                        .toProto()
                        .getMessageType(0)
                        .getNestedType(0)
                        .getFieldList());
    }

    @Test
    void ambiguousIndexOfLevel1IsDecidedByTheDataOrRejected() throws IOException {
        assertThat(nestedType(1, 1, false)).isEqualTo("B");
        assertThat(nestedType(0, 1, true)).isEqualTo("A");
        assertThat(nestedType(2, 1, true)).isEqualTo("B");
        assertThat(nestedType(1, 2, true)).isEqualTo("A");
        assertThat(nestedType(1, 3, true)).isEqualTo("B");
        assertThatThrownBy(() -> nestedType(1, 1, true)).hasMessageContaining("[M.A, M.B]");
    }

    @Test
    void formatsWithoutExtensions() {
        String text = "message M { optional int32 a = 1 [(own) = 1, (confluent.field_meta).tags = 'PII'];"
                + " extensions 5; } extend M { optional int32 b = 5; }";

        assertThat(new ProtobufLanguage().parse(text, List.of(), true).formatted("ignore_extensions"))
                .contains("int32 a", "PII")
                .doesNotContain("exten", "own");
    }

    private static byte[] innerIndexes(String text) {
        FileDescriptor stored = new ProtobufLanguage()
                .parse(parse(text).canonicalText(), List.of(), false)
                .file();
        return MessageIndexes.encode(stored.findMessageTypeByName("M").findNestedTypeByName("Inner"));
    }

    private static ProtobufSchema parse(String text) {
        return new ProtobufLanguage().parse("syntax = 'proto3'; " + text, List.of(), true);
    }

    private static String nestedType(int index, int fieldNumber, boolean fromLevel1) throws IOException {
        FileDescriptor file = parse("message M { map<string, string> m = 1;"
                        + " message A { int32 a = 1; int32 x = 2; } message B { int32 b = 1; int32 y = 3; } }")
                .file();
        CodedInputStream data = CodedInputStream.newInstance(new byte[] {(byte) (fieldNumber << 3), 1});
        return DynamicMessages.parse(file, List.of(0, index), data, () -> fromLevel1)
                .getDescriptorForType()
                .getName();
    }
}
