package io.ottla.registry.state;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.ottla.limits.heap.HeapAccount;
import io.ottla.limits.heap.HeapShare;
import io.ottla.schemas.Reference;
import io.ottla.schemas.SchemaType;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class SchemaMemoryTest {
    private static final String MEGABYTE = "{\"enum\": [" + "{},".repeat(333_000) + "{}]}";

    private final HeapAccount heap = new HeapAccount(256 << 20);
    private final RegistryRoom room = new RegistryRoom(heap, () -> RegistryImage.EMPTY);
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
        for (int version = 1; version <= 105; version++) {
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
            try (RegistryRoom empty = new RegistryRoom(new HeapAccount(heap.heapBytes()), () -> RegistryImage.EMPTY)) {
                assertThat(empty.require("alice", RegistryImage.EMPTY, decision))
                        .isSameAs(decision);
            }
            assertThatThrownBy(() -> room.require("alice", full, decision)).hasMessageContaining("is full");
        }
        Decision<String> shrinking = new Decision<>(
                List.of(
                        put(1, MEGABYTE),
                        new LogEntry.SchemaRemoved(new VersionKey(subject, 1)),
                        new LogEntry.ConfigPut(subject, Config.none())),
                "done");
        assertThat(room.require("alice", full, shrinking)).isSameAs(shrinking);
    }

    @Test
    void aUserWhoFillsTheRegistryLeavesRoomForAnother() {
        RegistryImage image = RegistryImage.EMPTY;
        int version = 0;
        for (String text : List.of(MEGABYTE, "x".repeat(10_000), "{}")) {
            try {
                while (true) {
                    LogEntry entry = put(++version, text);
                    room.require("mallory", image, new Decision<>(List.of(entry), "done"));
                    image = Replay.apply(image, entry);
                }
            } catch (Refused full) {
                assertThat(full).hasMessageContaining("schemas of mallory");
            }
        }
        Decision<String> alices = new Decision<>(
                List.of(new LogEntry.SchemaPut(new SchemaVersion(
                        SubjectName.of("s-2"), 1, version, SchemaContent.of(SchemaType.JSON, MEGABYTE), false, 0))),
                "done");

        assertThat(room.require("alice", image, alices)).isSameAs(alices);

        heap.tend();
        assertThat(heap.used(HeapShare.SCHEMAS))
                .as("once the registry is empty")
                .isZero();
    }

    private static RegistryImage with(RegistryImage image, int version, String text) {
        return Replay.apply(image, put(version, text));
    }

    private static LogEntry put(int version, String text) {
        return new LogEntry.SchemaPut(new SchemaVersion(
                SubjectName.of("s"), version, version, SchemaContent.of(SchemaType.JSON, text), false, 0));
    }
}
