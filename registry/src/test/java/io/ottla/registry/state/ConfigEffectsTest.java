package io.ottla.registry.state;

import static io.ottla.registry.state.Model.assertRejected;
import static io.ottla.registry.state.Model.json;
import static io.ottla.registry.state.Model.record;
import static io.ottla.registry.state.Model.withProperties;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.schemas.SchemaType;
import java.util.List;
import org.junit.jupiter.api.Test;

class ConfigEffectsTest {
    private final Model model = new Model();

    @Test
    void otherContextsInheritOnlyFromTheGlobalContext() {
        model.level("", CompatibilityLevel.NONE);
        model.mode("", "READONLY", false);
        model.register(":.c:s", record("a"));
        assertRejected(40901, () -> model.register(":.c:s", record("b")));

        model.level(":.__GLOBAL:", CompatibilityLevel.NONE);

        assertThat(model.register(":.c:s", record("b")).version()).isEqualTo(2);
        assertRejected(42208, () -> model.register(":.__GLOBAL:s", record("b")));
    }

    @Test
    void aSubjectInheritsEachSettingThatItHasNotSet() {
        model.configure(
                "",
                "{'normalize':true,'compatibilityPolicy':'LENIENT','validateFields':true,'defaultMetadata':{'properties':{'a':'b'}}}");
        model.configure("s", "{'compatibility':'FULL','validateFields':false}");

        Config config = model.image.config(SubjectName.of("s"));

        assertThat(config.fields())
                .containsOnlyKeys(
                        "normalize", "compatibilityPolicy", "validateFields", "defaultMetadata", Config.LEVEL);
        assertThat(List.of(config.flag("normalize"), config.isLenient(), config.flag("validateFields")))
                .containsExactly(true, true, false);
    }

    @Test
    void anotherSettingDoesNotLowerASubjectsLevel() {
        model.level("", CompatibilityLevel.FULL_TRANSITIVE);
        model.register("s", record("a"));
        model.configure("s", "{'normalize':true}");

        assertThat(Settings.config(model.image, SubjectName.of("s"), false).level())
                .contains(CompatibilityLevel.FULL_TRANSITIVE);
        assertRejected(40901, () -> model.register("s", record("b!")));
    }

    @Test
    void lenientPolicyAllowsAnOptionalPropertyInAnOpenObject() {
        SchemaContent grown = SchemaContent.of(SchemaType.JSON, json("{'properties':{'a':{'type':'string'}}}"));
        model.register("s", SchemaContent.of(SchemaType.JSON, json("{'type':'object'}")));
        assertThatThrownBy(() -> model.register("s", grown)).hasMessageContaining("LENIENT");

        model.configure("s", "{'compatibilityPolicy':'lenient'}");

        assertThat(model.register("s", grown).version()).isEqualTo(2);
    }

    @Test
    void validateFieldsProtectsReservedNames() {
        model.configure("", "{'validateFields':true}");
        model.register("s", withProperties(record("a"), "{'confluent:reserved':'x, y'}"));

        assertRejected(40901, () -> model.register("s", record("a", "y!")));
        assertRejected(40901, () -> model.register("s", withProperties(record("a"), "{'confluent:reserved':'x'}")));
        assertRejected(
                42201, () -> model.register("j", SchemaContent.of(SchemaType.JSON, json("{'properties':{'$$a':{}}}"))));
        assertThat(model.register("s", record("a", "b!")).version()).isEqualTo(2);
    }

    @Test
    void rejectsInvalidValues() {
        assertRejected(42203, () -> model.configure("s", "{'compatibilityPolicy':'lax'}"));
        assertRejected(42203, () -> model.configure("s", "{'normalize':'maybe'}"));
        assertRejected(42210, () -> model.configure("s", "{'defaultRuleSet':{'domainRules':[{}]}}"));
    }

    @Test
    void forwardModeIsOnlyForTheGlobalContext() {
        assertRejected(42204, () -> model.mode("", "FORWARD", false));
        model.mode(":.__GLOBAL:", "FORWARD", false);
        assertRejected(42205, () -> model.register("s", record("a")));
    }

    @Test
    void settingsSurviveASoftDeleteButNotAPermanentOne() {
        for (String subject : List.of("s", "t")) {
            model.register(subject, record("a"));
            model.level(subject, CompatibilityLevel.FULL);
            model.delete(subject, false);
        }
        assertThat(model.image.configs).hasSize(2);

        model.delete("s", true);
        model.delete("t", "1", true);

        assertThat(model.image.configs).isEmpty();
    }
}
