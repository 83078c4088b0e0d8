package io.ottla.schemas.json;

import io.ottla.schemas.Incompatibility;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/**
 * Whether every document that one schema (the writer) accepts is accepted by another one (the reader). Keyword by keyword, so it
 * may refuse what a deeper look would allow, but what it allows holds. A lenient comparison makes the
 * assumptions of {@link #isLenient}.
 *
 * <p>One comparison on one thread. Its cost is bounded: nested choices multiply, and schemas come from outside.
 */
final class Comparison {
    /** Ends the description of a problem that only a strict comparison finds. */
    static final String LENIENT_ACCEPTS = "; compatibilityPolicy LENIENT accepts this";

    private final ComparisonProgress progress;
    private final Alternatives alternatives;
    private final Overlaps overlaps;
    private final boolean lenient;
    private final List<Incompatibility> problems = new ArrayList<>();

    private Comparison(ComparisonProgress progress, Alternatives alternatives, Overlaps overlaps, boolean lenient) {
        this.overlaps = overlaps;
        this.alternatives = alternatives;
        this.lenient = lenient;
        this.progress = progress;
    }

    static List<Incompatibility> whyItCannotRead(SchemaView reader, SchemaView writer, boolean lenient) {
        ComparisonProgress progress = new ComparisonProgress();
        Alternatives alternatives = new Alternatives(progress);
        Comparison comparison = new Comparison(progress, alternatives, new Overlaps(progress, alternatives), lenient);
        comparison.compare(reader, writer, "#");
        if (progress.isExhausted()) {
            comparison.report("SCHEMA_TOO_COMPLEX", "#", "nests more choices than can be compared");
        }
        return List.copyOf(comparison.problems);
    }

    /** Whether the reader accepts what the writer does; what is wrong otherwise is not told. */
    boolean accepts(SchemaView reader, SchemaView writer) {
        return accepts(reader, writer, lenient);
    }

    /** Whether one branch of the reader's choice accepts what the writer does. */
    boolean aBranchAccepts(SchemaView reader, String choice, SchemaView writer) {
        return progress.anyBranch(reader.get(choice), branch -> accepts(reader.with(branch), writer));
    }

    ComparisonProgress progress() {
        return progress;
    }

    Overlaps overlaps() {
        return overlaps;
    }

    boolean areSame(SchemaView reader, SchemaView writer) {
        return progress.areSame(reader, writer);
    }

    private boolean accepts(SchemaView reader, SchemaView writer, boolean leniently) {
        Comparison trial = new Comparison(progress, alternatives, overlaps, leniently);
        trial.compare(reader, writer, "#");
        return trial.problems.isEmpty();
    }

    void compare(SchemaView referringReader, SchemaView referringWriter, String path) {
        SchemaView reader = progress.followed(referringReader);
        SchemaView writer = progress.followed(referringWriter);
        boolean isPlain = reader.acceptsEverything()
                || writer.acceptsNothing()
                || (!writer.has(Unevaluated.ORIGIN) && areSame(reader, writer));
        if (!isPlain && progress.enter(reader, writer)) {
            compareFollowed(reader, writer, path);
            progress.leave(reader, writer);
        }
    }

    private void compareFollowed(SchemaView reader, SchemaView writer, String path) {
        for (SchemaView alternative : alternatives.of(writer)) {
            if (reader.acceptsNothing()) {
                report("NOTHING_ACCEPTED", path, "accepts nothing in the reading schema");
                return;
            }
            compareAlternative(reader, alternative, path);
        }
    }

    /** The writer has neither references nor choices at its top now. */
    private void compareAlternative(SchemaView reader, SchemaView writer, String path) {
        List<SchemaView> parts = reader.children("allOf");
        for (int index = 0; index < parts.size(); index++) {
            compare(parts.get(index), writer, path + "/allOf/" + index);
        }
        for (String choice : Alternatives.CHOICES) {
            if (reader.has(choice)) {
                int before = problems.size();
                CombinedRules.requireBranch(this, reader, writer, choice, path);
                withdrawIfAPartFits(before, () -> reader.only(choice), writer);
            }
        }
        int before = problems.size();
        compareOwnKeywords(Unevaluated.forReading(reader), progress.spelledOut(writer), path);
        withdrawIfAPartFits(before, () -> reader.with(reader.without(Alternatives.TAKEN_APART)), writer);
        Unevaluated.compare(this, reader, writer, path);
    }

    /**
     * Withdraws the problems from this index on, if one of the writer's parts meets the demand by itself. That look is strict,
     * because another part may declare what this one does not.
     */
    private void withdrawIfAPartFits(int from, Supplier<SchemaView> demand, SchemaView writer) {
        if (problems.size() > from && writer.parts().stream().anyMatch(part -> accepts(demand.get(), part, false))) {
            problems.subList(from, problems.size()).clear();
        }
    }

    private void compareOwnKeywords(SchemaView reader, SchemaView writer, String path) {
        CombinedRules.compareConditions(this, reader, writer, path);
        Types written = Types.of(writer);
        if (!Types.of(reader).includes(written)) {
            if (isConnectBytes(reader) && isConnectBytes(writer)) {
                return;
            }
            report(
                    "TYPE_CHANGED",
                    path,
                    "accepts " + Types.of(reader) + " in the reading schema, but " + written
                            + " may have been written");
            return;
        }
        ValueRules.compare(this, reader, writer, written, path);
        if (written.include("array")) {
            ArrayRules.compare(this, reader, writer, path);
        }
        if (written.include("object")) {
            ObjectRules.compare(this, reader, writer, path);
        }
    }

    /**
     * Notes a problem.
     *
     * @param what continues "What is at path '...'"
     */
    void report(String kind, String path, String what) {
        problems.add(new Incompatibility(kind, path, "What is at path '" + path + "' " + what));
    }

    /**
     * Whether writers are assumed to write only the properties that they declare, and values that fit one branch of a {@code oneOf} and
     * one pattern. Readers are then assumed to ignore unknown properties and {@code format}, and to fill defaults in.
     */
    boolean isLenient() {
        return lenient;
    }

    /** Kafka Connect writes a decimal as a number or as base64, and reads both. */
    private static boolean isConnectBytes(SchemaView schema) {
        return "bytes".equals(schema.get("connect.type").textValue());
    }
}
