package io.ottla.registry.store;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class SchemaHistoryTest {
    private final SchemaHistory own = new SchemaHistory();
    private final SchemaHistory saved = new SchemaHistory();

    private static String key(String subject, int version) {
        return "{\"keytype\":\"SCHEMA\",\"subject\":\"%s\",\"version\":%d,\"magic\":1}".formatted(subject, version);
    }

    private static String value(int id, String type, String more) {
        return "{\"id\":%d,\"schema\":\"\\\"%s\\\"\"%s}".formatted(id, type, more);
    }

    private List<String> lacks() {
        return own.lacksOf(saved).stream()
                .map(lack -> lack.name() + lack.obstacle().map(": "::concat).orElse(""))
                .toList();
    }

    @Test
    void whatWasDeletedOrRegisteredAnewIsNotLacked() {
        for (SchemaHistory both : List.of(own, saved)) {
            both.add(key("soft", 1), value(1, "int", ""));
            both.add(key("hard", 1), value(2, "long", ""));
            both.add(key("anew", 1), value(3, "float", ""));
            both.add("not a record of the registry", "");
        }
        own.add(key("soft", 1), value(1, "int", ",\"deleted\":true"));
        own.add(key("hard", 1), null);
        own.add(key("anew", 1), null);
        own.add(key("anew", 1), value(4, "bytes", ""));
        saved.add(key("brief", 1), value(5, "double", ""));
        saved.add(key("brief", 1), null);

        assertThat(lacks()).isEmpty();
    }

    @Test
    void aLaterVersionComesBackUnlessItsIdOrPlaceOrReferenceIsTaken() {
        String reference = ",\"references\":[{\"name\":\"a\",\"subject\":\"a\",\"version\":1}]";
        own.add(key("other", 1), value(1, "bytes", ""));
        own.add(key("b", 1), value(9, "double", ""));
        saved.add(key("a", 1), value(1, "int", ""));
        saved.add(key("b", 1), value(2, "long", ""));
        saved.add(key("c", 1), value(3, "a", reference));
        saved.add(key("d", 1), value(4, "float", ""));
        saved.add(key(":.team:a", 1), value(1, "int", ""));
        saved.add(key(":.team:c", 1), value(2, "a", reference));

        assertThat(lacks())
                .containsExactly(
                        "version 1 of a (id 1): another schema has got its id, and decodes its records wrongly",
                        "version 1 of b (id 2): another schema has got its version",
                        "version 1 of c (id 3): it refers to a version that cannot come back",
                        "version 1 of d (id 4)",
                        "version 1 of :.team:a (id 1)",
                        "version 1 of :.team:c (id 2)");
    }
}
