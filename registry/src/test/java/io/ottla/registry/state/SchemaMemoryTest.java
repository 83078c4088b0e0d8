package io.ottla.registry.state;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.ottla.schemas.Reference;
import io.ottla.schemas.SchemaType;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class SchemaMemoryTest {
    private static final String MEGABYTE = "{\"enum\": [" + "{},".repeat(333_000) + "{}]}";

    private final SchemaReader reader = new SchemaReader();

    @Test
    void oneSchemaUnderAThousandNamesIsRefusedBeforeItIsParsed() {
        RegistryImage image = with(RegistryImage.EMPTY, 1, MEGABYTE);
        List<Reference> references = IntStream.range(0, 1_000)
                .mapToObj(name -> new Reference("n" + name, "s", 1))
                .toList();

        assertThatThrownBy(() -> reader.readNew(
                        image, SubjectName.of("t"), new SchemaContent(SchemaType.JSON, "{}", references, null, null)))
                .isInstanceOf(Refused.class)
                .hasMessageContainingAll("with its references", "OTTLA_HEAP_OPTS");
    }

    @Test
    void aFullRegistryTakesDeletionsAndSmallerSettingsAndNothingNew() {
        RegistryImage image = RegistryImage.EMPTY;
        for (int version = 1; version <= SchemaMemory.STORED_BYTES / MEGABYTE.length() + 1; version++) {
            image = with(image, version, MEGABYTE);
        }
        SubjectName subject = SubjectName.of("s");
        Config alias = Config.of(JsonNodeFactory.instance.objectNode().put("alias", "other"));
        RegistryImage full = Replay.apply(image, new LogEntry.ConfigPut(subject, alias));

        for (LogEntry growing : List.of(
                put(1_000_000, "{}"),
                new LogEntry.ConfigPut(SubjectName.of("t"), alias),
                new LogEntry.ModePut(subject, Mode.READONLY))) {
            Decision<String> decision = new Decision<>(List.of(growing), "done");
            assertThat(SchemaMemory.requireRoom(RegistryImage.EMPTY, decision)).isSameAs(decision);
            assertThatThrownBy(() -> SchemaMemory.requireRoom(full, decision)).hasMessageContaining("is full");
        }
        Decision<String> shrinking = new Decision<>(
                List.of(
                        put(1, MEGABYTE),
                        new LogEntry.SchemaRemoved(new VersionKey(subject, 1)),
                        new LogEntry.ConfigPut(subject, Config.none())),
                "done");
        assertThat(SchemaMemory.requireRoom(full, shrinking)).isSameAs(shrinking);
    }

    private static RegistryImage with(RegistryImage image, int version, String text) {
        return Replay.apply(image, put(version, text));
    }

    private static LogEntry put(int version, String text) {
        return new LogEntry.SchemaPut(new SchemaVersion(
                SubjectName.of("s"), version, version, SchemaContent.of(SchemaType.JSON, text), false, 0));
    }
}
