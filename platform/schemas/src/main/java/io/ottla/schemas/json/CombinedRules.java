package io.ottla.schemas.json;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.List;

/** {@code anyOf}, {@code oneOf}, {@code not} and {@code if} of the reading schema. */
final class CombinedRules {
    private CombinedRules() {}

    static void compareConditions(Comparison comparison, SchemaView reader, SchemaView writer, String path) {
        compareNot(comparison, reader, writer, path);
        compareCondition(comparison, reader, writer, path);
    }

    /** Values of several types may go to several branches. */
    static void requireBranch(
            Comparison comparison, SchemaView reader, SchemaView writer, String keyword, String path) {
        for (SchemaView written : byType(writer)) {
            if (!comparison.aBranchAccepts(reader, keyword, written)) {
                comparison.report(
                        "COMBINED_TYPE_SUBSCHEMAS_CHANGED",
                        path + "/" + keyword,
                        "has no branch in the reading schema for all that may have been written (" + Types.of(written)
                                + ")");
                return;
            }
            if (keyword.equals("oneOf") && !comparison.isLenient()) {
                comparison
                        .overlaps()
                        .find(comparison, reader, written)
                        .ifPresent(branches -> comparison.report(
                                "COMBINED_TYPE_SUBSCHEMAS_CHANGED",
                                path + "/oneOf",
                                "has the branches " + branches
                                        + ", which may both accept a written value; use anyOf, or tell them apart by a required property"
                                        + Comparison.LENIENT_ACCEPTS));
            }
        }
    }

    private static List<SchemaView> byType(SchemaView writer) {
        if (!writer.get("type").isArray()) {
            return List.of(writer);
        }
        List<SchemaView> result = new ArrayList<>();
        writer.get("type").forEach(type -> {
            ObjectNode one = writer.without(List.of("type"));
            one.set("type", type);
            result.add(writer.with(one).madeOf(writer.parts().stream()).within(writer.exclusive()));
        });
        return result;
    }

    /** What the reader forbids must have been forbidden. */
    private static void compareNot(Comparison comparison, SchemaView reader, SchemaView writer, String path) {
        if (!reader.has("not")) {
            return;
        }
        boolean forbidden = writer.has("not") && comparison.accepts(writer.child("not"), reader.child("not"));
        if (!forbidden) {
            comparison.report("NOT_TYPE_NARROWED", path + "/not", "forbids what may have been written");
        }
    }

    private static void compareCondition(Comparison comparison, SchemaView reader, SchemaView writer, String path) {
        if (!reader.has("if") || !(reader.has("then") || reader.has("else"))) {
            return;
        }
        if (writer.has("if") && comparison.areSame(reader.child("if"), writer.child("if"))) {
            comparison.compare(reader.child("then"), writer.child("then"), path + "/then");
            comparison.compare(reader.child("else"), writer.child("else"), path + "/else");
        } else if (!comparison.accepts(reader.child("then"), writer)
                || !comparison.accepts(reader.child("else"), writer)) {
            comparison.report("CONDITION_CHANGED", path + "/if", "makes demands that the writing schema did not make");
        }
    }
}
