package io.ottla.server.cli.mirror;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import org.junit.jupiter.api.Test;

class LinkTablesTest {
    @Test
    void aPromoteSaysThatTheSourceIsFrozen() {
        assertThat(LinkTables.promoted(json().put("source_frozen", true), json()))
                .isEqualTo("writable; the source is read-only");
    }

    @Test
    void aPromoteSaysThatTheSourceStillTakesWrites() {
        assertThat(LinkTables.promoted(json().put("source_frozen", false), json()))
                .isEqualTo("writable; the source still takes writes, which will not arrive here");
    }

    @Test
    void aPromoteClaimsNothingAboutASourceThatTheNodeDoesNotDescribe() {
        assertThat(LinkTables.promoted(json(), json().put("warning", "a group was skipped")))
                .isEqualTo("writable; a group was skipped");
    }

    private static ObjectNode json() {
        return JsonNodeFactory.instance.objectNode();
    }
}
