package io.ottla.server.cli.mirror;

import com.fasterxml.jackson.databind.JsonNode;
import io.ottla.server.cli.output.Table;
import io.ottla.server.cli.output.Words;
import java.io.PrintStream;
import java.util.List;
import java.util.Set;

/** Prints the JSON of links for people. */
final class LinkTables {
    private LinkTables() {}

    static Table links(Iterable<JsonNode> links) {
        Table table = new Table("LINK", "STATE", "SOURCE", "CLUSTER", "TOPICS", "PROBLEMS");
        for (JsonNode link : links) {
            table.row(
                    text(link, "link_name"),
                    link.hasNonNull("stalled") ? "STALLED" : text(link, "link_state"),
                    text(link, "bootstrap_servers"),
                    text(link, "source_cluster_id"),
                    link.path("topic_names").size(),
                    link.path("problems").size());
        }
        return table;
    }

    static void describe(PrintStream out, JsonNode link, JsonNode configs) {
        links(List.of(link)).print(out);
        out.println();
        Table table = new Table("SETTING", "VALUE");
        for (JsonNode config : configs) {
            table.row(
                    text(config, "name"), config.path("is_sensitive").asBoolean() ? "(hidden)" : text(config, "value"));
        }
        table.print(out);
        problems(out, link);
    }

    static void status(PrintStream out, Iterable<JsonNode> links, JsonNode mirrors) {
        Table table = new Table("LINK", "TOPIC", "STATE", "PARTITIONS", "LAG", "REASON");
        long lag = 0;
        int left = 0;
        boolean exact = true;
        for (JsonNode mirror : mirrors) {
            boolean known = mirror.path("lag_is_exact").asBoolean();
            table.row(
                    text(mirror, "link_name"),
                    text(mirror, "mirror_topic_name"),
                    text(mirror, "state"),
                    text(mirror, "num_partitions"),
                    known || mirror.path("lag").asLong() > 0 ? text(mirror, "lag") + (known ? "" : "+") : "unknown",
                    mirror.hasNonNull("stalled") ? stall(mirror) : text(mirror, "reason"));
            lag += mirror.path("lag").asLong();
            exact = exact && known;
            left += Set.of("WRITABLE", "FREEZING", "READ_ONLY").contains(text(mirror, "state")) ? 1 : 0;
        }
        table.print(out);
        if (left > 0) {
            out.println("not mirrored: " + Words.count(left, "topic"));
        }
        if (left == 0 || left < mirrors.size()) {
            out.println(
                    exact || lag > 0
                            ? "a failover now would lose " + (exact ? "" : "at least ") + lag + " offsets"
                            : "what a failover now would lose is unknown");
        }
        links.forEach(link -> problems(out, link));
    }

    static void results(PrintStream out, JsonNode results) {
        for (JsonNode one : results) {
            out.println(text(one, "mirror_topic_name")
                    + (one.hasNonNull("error_code") ? ": not done: " : ": ")
                    + text(one, "message"));
        }
        if (results.isEmpty()) {
            out.println("no topic matches");
        }
    }

    /** The last word on a topic that a promote has made writable. */
    static String promoted(JsonNode mirror, JsonNode result) {
        String source = mirror.path("source_frozen").asBoolean()
                ? "; the source is read-only"
                : "; the source still takes writes, which will not arrive here";
        return "writable"
                + (mirror.hasNonNull("source_frozen") ? source : "")
                + (result.hasNonNull("warning") ? "; " + text(result, "warning") : "");
    }

    /** What a link that is deleted could not tell about its promoted topics. */
    static void lastWords(PrintStream out, JsonNode link) {
        JsonNode unknown = link.path("warnings").path("promoted topics");
        if (unknown.isTextual()) {
            out.println("warning: " + unknown.asText());
        } else if (link.hasNonNull("link_error_message")) {
            out.println("warning: the link has not compared its topics with the source: "
                    + text(link, "link_error_message"));
        }
    }

    private static void problems(PrintStream out, JsonNode link) {
        String name = "link " + text(link, "link_name");
        if (link.hasNonNull("stalled")) {
            out.println(name + " is " + stall(link));
        }
        for (String kind : List.of("problems", "warnings")) {
            link.path(kind)
                    .properties()
                    .forEach(entry -> out.println(name + ", " + entry.getKey() + ": "
                            + entry.getValue().asText()));
        }
    }

    private static String stall(JsonNode owner) {
        JsonNode stall = owner.path("stalled");
        return "stalled since " + text(stall, "since") + ": " + text(stall, "reason");
    }

    private static String text(JsonNode object, String field) {
        return object.path(field).asText();
    }
}
