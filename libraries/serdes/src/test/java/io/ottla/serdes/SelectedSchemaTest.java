package io.ottla.serdes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.Message;
import com.google.protobuf.Timestamp;
import io.ottla.schemas.protobuf.ProtobufLanguage;
import io.ottla.serdes.avro.AvroSerde;
import io.ottla.serdes.json.JsonSchemaSerde;
import io.ottla.serdes.protobuf.ProtobufSerde;
import io.ottla.serdes.registry.InMemoryRegistry;
import io.ottla.serdes.registry.SchemaKind;
import io.ottla.serdes.registry.SchemaText;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;
import org.apache.avro.Schema;
import org.apache.avro.generic.GenericData;
import org.apache.avro.generic.GenericRecord;
import org.apache.avro.reflect.ReflectData;
import org.apache.avro.util.ClassSecurityValidator;
import org.apache.avro.util.ClassSecurityValidator.ClassSecurityPredicate;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.errors.SerializationException;
import org.apache.kafka.common.serialization.Serde;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Writing with a schema of the registry instead of the record's own. */
class SelectedSchemaTest {
    private static final String LATEST = "use.latest.version=true";

    private final String scope = UUID.randomUUID().toString();

    @Test
    void protobufIndexesComeFromTheSelectedSchema() {
        register(SchemaKind.PROTOBUF, "syntax = 'proto3'; message X {} message M { string a = 1; }");
        Descriptor own = new ProtobufLanguage()
                .parse("syntax = 'proto3'; message M { string a = 1; }", List.of(), true)
                .file()
                .findMessageTypeByName("M");

        Message read = roundTrip(new ProtobufSerde<Message>(), DynamicMessage.getDefaultInstance(own), LATEST);

        assertThat(read.getDescriptorForType().getName()).isEqualTo("M");
        assertThatThrownBy(() -> roundTrip(
                        new ProtobufSerde<>(),
                        Timestamp.getDefaultInstance(),
                        LATEST,
                        "latest.compatibility.strict=false"))
                .hasMessageContaining("has no message google.protobuf.Timestamp");
    }

    @Test
    void knownProtobufImportsAreNotRegistered() {
        Descriptor own = new ProtobufLanguage()
                .parse(
                        "syntax = 'proto3'; import 'google/type/money.proto'; message M { google.type.Money m = 1; }",
                        List.of(),
                        true)
                .file()
                .findMessageTypeByName("M");

        roundTrip(new ProtobufSerde<Message>(), DynamicMessage.getDefaultInstance(own), "auto.register.schemas=true");

        assertThat(latest().references()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"use.latest.version=true,latest", "use.schema.id=1,id", "use.schema.guid=0-0-0-0-1,id"})
    void incompatibleRecordIsRejectedUnlessTheCheckIsOff(String selection, String check) {
        register(SchemaKind.AVRO, avro("b").getSchema().toString());
        String off = check + ".compatibility.strict=false";

        assertThatThrownBy(() -> roundTrip(new AvroSerde<>(), avro("a"), selection))
                .isInstanceOf(SerializationException.class)
                .hasMessageContaining(off);
        assertThat(roundTrip(new AvroSerde<>(), avro("a"), selection, off).get("b"))
                .hasToString("a");
    }

    @Test
    void avroFieldsAreMatchedByName() {
        register(SchemaKind.AVRO, avro("c", "b").getSchema().toString());

        assertThat(roundTrip(new AvroSerde<>(), avro("a", "b", "c"), LATEST)).isEqualTo(avro("c", "b"));
    }

    @Test
    void avroSchemaWithAnInvalidDefaultIsUsable() {
        register(
                SchemaKind.AVRO, avro("a").getSchema().toString().replace("\"string\"", "\"string\",\"default\":null"));

        assertThat(roundTrip(new AvroSerde<>(), avro("a"), LATEST).get("a")).hasToString("a");
    }

    @Test
    void jsonMustFitTheLatestSchema() {
        register(SchemaKind.JSON, "{\"required\":[\"b\"]}");

        assertThatThrownBy(() -> roundTrip(new JsonSchemaSerde<>(), new Note(), LATEST))
                .hasMessageContaining("does not fit");
        assertThatThrownBy(() -> roundTrip(new JsonSchemaSerde<>(), Map.of("a", 1), LATEST))
                .hasMessageContaining("does not fit");
        assertThat(roundTrip(new JsonSchemaSerde<>(), Map.of("b", 1), LATEST)).containsEntry("b", 1);
    }

    @Test
    void jsonPropertiesCanBeNullable() {
        roundTrip(
                new JsonSchemaSerde<Object>(),
                new Note(),
                "auto.register.schemas=true",
                "json.oneof.for.nullables=true",
                "json.fail.invalid.schema=true");

        assertThat(latest().text())
                .contains("\"text\":{\"oneOf\":[{\"type\":\"null\"}", "\"count\":{\"type\":\"integer\"}");
    }

    @ParameterizedTest
    @ValueSource(strings = {"avro.reflection.allow.null=true", LATEST})
    void reflectedAvroFieldsCanBeNullable(String setting) {
        register(
                SchemaKind.AVRO,
                ReflectData.AllowNull.get().getSchema(Note.class).toString());
        AvroSerde<Note> serde = new AvroSerde<>();
        serde.configure(settings("schema.reflection=true", setting), false);
        serde.deserializer().configure(settings("schema.reflection=true", "avro.reflection.allow.null=true"), false);
        ClassSecurityPredicate trusted = ClassSecurityValidator.getGlobal();
        ClassSecurityValidator.setGlobal(type -> type == Note.class || trusted.isTrusted(type));
        try {
            assertThat(serde.deserializer().deserialize("t", serde.serializer().serialize("t", new Note())).text)
                    .isNull();
        } finally {
            ClassSecurityValidator.setGlobal(trusted);
        }
    }

    @Test
    void changedLogicalTypeIsConvertedOrRejected() {
        String text =
                "{'type':'record','name':'R','fields':[{'name':'at','type':{'type':'long','logicalType':'timestamp-millis'}}]}"
                        .replace('\'', '"');
        register(SchemaKind.AVRO, text.replace("millis", "micros"));
        GenericRecord record = new GenericData.Record(new Schema.Parser().parse(text));
        record.put("at", Instant.ofEpochSecond(5));
        assertThat(roundTrip(new AvroSerde<>(), record, LATEST, "avro.use.logical.type.converters=true")
                        .get("at"))
                .isEqualTo(Instant.ofEpochSecond(5));
        record.put("at", 5000L);
        assertThat(roundTrip(new AvroSerde<>(), record, LATEST).get("at")).isEqualTo(5_000_000L);
        register(
                SchemaKind.AVRO,
                text.replace("millis", "micros").replace("[", "[{\"name\":\"n\",\"type\":\"int\",\"default\":0},"));
        assertThatThrownBy(() -> roundTrip(new AvroSerde<>(), record, LATEST))
                .hasMessageContaining("timestamp-millis to timestamp-micros");
    }

    @Test
    void jsonObjectFitsAClosedSchemaWithMoreProperties() {
        register(
                SchemaKind.JSON,
                "{\"properties\":{\"text\":{},\"count\":{},\"more\":{}},\"additionalProperties\":false}");
        assertThat(roundTrip(new JsonSchemaSerde<Object>(), new Note(), LATEST).toString())
                .contains("count=0");
    }

    @Test
    void namesTheSettingsThatHaveNoEffect() {
        SerdeSettings settings = new SerdeSettings(
                settings(
                        "derive.type=true",
                        "retries=3",
                        "specific.avro.reader=true",
                        "rule.executors.r.disabled=true",
                        "bearer.auth.credentials.source=OAUTHBEARER"),
                false);

        assertThat(IgnoredSettings.of(settings)).containsExactly("bearer.auth.credentials.source", "derive.type");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "use.schema.guid=x",
                "use.latest.with.metadata=x",
                "context.name.strategy=java.lang.String",
                "schema.registry.url=ftp://127.0.0.1"
            })
    void rejectsInvalidSettings(String setting) {
        assertThatThrownBy(() -> new AvroSerde<>().configure(settings(setting), false))
                .isInstanceOf(ConfigException.class)
                .hasMessageContaining(setting.split("=")[0]);
    }

    static final class Note {
        public String text;
        public int count;
    }

    /** A record of strings, each of which holds its field's name. */
    private static GenericRecord avro(String... names) {
        Schema schema = Schema.createRecord(
                "R",
                null,
                null,
                false,
                Stream.of(names)
                        .map(name -> new Schema.Field(name, Schema.create(Schema.Type.STRING)))
                        .toList());
        GenericRecord record = new GenericData.Record(schema);
        Stream.of(names).forEach(name -> record.put(name, name));
        return record;
    }

    private void register(SchemaKind kind, String text) {
        InMemoryRegistry.ofScope(scope).register("t-value", SchemaText.of(kind, text), false);
    }

    private SchemaText latest() {
        return InMemoryRegistry.ofScope(scope).latest("t-value").schema();
    }

    private <T> T roundTrip(Serde<T> serde, T value, String... settings) {
        serde.configure(settings(settings), false);
        return serde.deserializer().deserialize("t", serde.serializer().serialize("t", value));
    }

    private Map<String, String> settings(String... more) {
        Map<String, String> settings =
                new HashMap<>(Map.of("schema.registry.url", "mock://" + scope, "auto.register.schemas", "false"));
        Stream.of(more).map(pair -> pair.split("=")).forEach(pair -> settings.put(pair[0], pair[1]));
        return settings;
    }
}
