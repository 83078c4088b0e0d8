package io.ottla.registry.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.registry.state.Checked;
import io.ottla.registry.state.Guids;
import io.ottla.registry.state.LogEntry;
import io.ottla.registry.state.Lookups;
import io.ottla.registry.state.Registration;
import io.ottla.registry.state.RegistryImage;
import io.ottla.registry.state.Replay;
import io.ottla.registry.state.SchemaContent;
import io.ottla.registry.state.SchemaReader;
import io.ottla.registry.state.SchemaVersion;
import io.ottla.registry.state.SubjectName;
import io.ottla.schemas.JsonText;
import io.ottla.schemas.Reference;
import io.ottla.schemas.SchemaType;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class GuidsTest {
    private static final SchemaContent STRING = SchemaContent.of(SchemaType.AVRO, "\"string\"");
    private static final UUID STANDARD = UUID.fromString("095d71cf-1255-6b9d-5e33-0ad575b3df5d");
    private static final UUID FINGERPRINT = UUID.fromString("f5e22a88-1da1-3a72-9111-27295ce74f43");

    @Test
    void hashesReferencesMetadataAndRulesInCanonicalOrder() {
        SchemaContent content = new SchemaContent(
                SchemaType.AVRO,
                "text",
                List.of(new Reference("n", "s", 2)),
                JsonText.parse(json("{'properties':{'b':'2','a':'1'},'tags':{'f':['Y','X']}}")),
                JsonText.parse(json("{'domainRules':[{'type':'CEL','name':'r','disabled':true}]}")));

        assertThat(Guids.standard(content)).hasToString("cf08821f-08a4-af8d-9395-377bf7c39c75");
    }

    @Test
    void storedGuidIsKeptAndBothRecipesResolve() {
        Map.of(
                        "",
                        STANDARD,
                        ",'guid':'bad'",
                        STANDARD,
                        ",'guid':'" + FINGERPRINT + "'",
                        FINGERPRINT,
                        ",'md5':'AAAAAAAAAAAAAAAAAAAABw=='",
                        new UUID(0, 7))
                .forEach((member, expected) -> {
                    LogEntry entry = RecordFormat.decode(
                                    json("{'keytype':'SCHEMA','subject':'s','version':1}"),
                                    json("{'id':1,'schema':'\\'string\\''" + member + "}"),
                                    0)
                            .orElseThrow();
                    RegistryImage image = Replay.apply(RegistryImage.EMPTY, entry);
                    for (UUID guid : List.of(expected, STANDARD, FINGERPRINT)) {
                        assertThat(Lookups.byGuid(image, guid).map(SchemaVersion::guid))
                                .contains(expected);
                    }
                });
    }

    @Test
    void newSchemaGetsTheStandardGuid() {
        Checked checked = new Registration(new SchemaReader(), 100)
                .check(RegistryImage.EMPTY, Registration.Request.of(SubjectName.of("s"), STRING));

        assertThat(((Checked.New) checked)
                        .place(RegistryImage.EMPTY)
                        .orElseThrow()
                        .answer()
                        .guid())
                .isEqualTo(STANDARD);
    }

    private static String json(String singleQuoted) {
        return singleQuoted.replace('\'', '"');
    }
}
