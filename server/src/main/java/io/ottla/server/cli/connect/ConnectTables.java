package io.ottla.server.cli.connect;

import com.fasterxml.jackson.databind.JsonNode;
import io.ottla.server.cli.output.Table;
import java.util.Collections;
import java.util.List;

/** Formats the responses of the Connect API. */
final class ConnectTables {
    private ConnectTables() {}

    static Table plugins(JsonNode plugins) {
        Table table = new Table("CLASS", "TYPE", "VERSION");
        plugins.forEach(plugin -> table.row(text(plugin, "class"), text(plugin, "type"), text(plugin, "version")));
        return table;
    }

    static Table list(List<JsonNode> statuses) {
        Table table = new Table("NAME", "TYPE", "STATE", "TASKS RUNNING", "STALLED");
        for (JsonNode status : statuses) {
            List<String> tasks = status.path("tasks").findValuesAsText("state");
            int stalled = status.findValues("stalled").size();
            table.row(
                    text(status, "name"),
                    text(status, "type"),
                    text(status.path("connector"), "state"),
                    Collections.frequency(tasks, "RUNNING") + "/" + tasks.size(),
                    stalled == 0 ? "-" : Integer.toString(stalled));
        }
        return table.withoutEmptyLastColumn();
    }

    static Table status(List<JsonNode> statuses) {
        Table table = new Table(
                "NAME",
                "TASK",
                "STATE",
                "NODE",
                "LAG",
                "UNCOMMITTED",
                "LAST RECORD",
                "IN PLUGIN",
                "RESTARTS",
                "LAST ERROR",
                "STALLED");
        for (JsonNode status : statuses) {
            addUnit(table, text(status, "name"), status.path("connector"));
            status.path("tasks").forEach(task -> addUnit(table, text(status, "name"), task));
        }
        return table.withoutEmptyLastColumn();
    }

    private static void addUnit(Table table, String name, JsonNode unit) {
        table.row(
                name,
                text(unit, "id"),
                text(unit, "state"),
                text(unit, "worker_id"),
                unit.path("lag").isNull() ? "unknown" : text(unit, "lag"),
                text(unit, "uncommitted"),
                unit.has("last_record_age_ms") ? unit.path("last_record_age_ms").asLong() / 1_000 + " s ago" : "-",
                unit.has("plugin_call") ? text(unit, "plugin_call") + " " + text(unit, "plugin_call_ms") + " ms" : "-",
                text(unit, "restarts"),
                text(unit, unit.has("last_error") ? "last_error" : "trace"),
                unit.has("stalled")
                        ? "since " + text(unit.path("stalled"), "since") + ": " + text(unit.path("stalled"), "reason")
                        : "-");
    }

    private static String text(JsonNode object, String field) {
        return object.path(field).asText().lines().findFirst().orElse("-");
    }
}
