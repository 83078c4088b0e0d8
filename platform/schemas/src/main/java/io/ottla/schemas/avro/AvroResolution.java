package io.ottla.schemas.avro;

import io.ottla.schemas.InvalidSchema;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.avro.Schema;
import org.apache.avro.SchemaCompatibility;
import org.apache.avro.SchemaCompatibility.SchemaIncompatibilityType;
import org.jspecify.annotations.Nullable;

/**
 * Finds why one schema cannot read another's data. Avro's library judges the simple types, and this class walks the others. The library's
 * own walk lists a problem once for each path to it, which can be billions in a schema of 2 KB (safety rule X1). For one comparison.
 */
final class AvroResolution {
    static final int MAX_PROBLEMS = 100;

    private static final int MAX_DEPTH = 1_000;
    private static final int MAX_STEPS = 50_000_000;
    private static final int STEPS_PER_PAIR = 50;

    /** By reader and writer. A pair that is being compared counts as compatible. */
    private final IdentityHashMap<Schema, Map<Schema, List<Problem>>> known = new IdentityHashMap<>();

    private final StringBuilder path = new StringBuilder();
    private String fieldName = "";
    private int depth;
    private long steps;

    /** {@code field} is the innermost field whose type has the problem; empty at the top. */
    record Problem(SchemaIncompatibilityType type, String path, String field, String message) {}

    /** The first problems, in the order and the words of Avro's library. */
    List<Problem> problems(Schema reader, Schema writer) {
        try {
            return walk(reader, writer);
        } catch (StackOverflowError tooDeep) {
            // The size of a frame depends on the JIT compiler, so no number of levels fits every stack.
            throw tooLarge();
        }
    }

    private List<Problem> walk(Schema reader, Schema writer) {
        Map<Schema, List<Problem>> ofReader = known.computeIfAbsent(reader, _ -> new IdentityHashMap<>(2));
        List<Problem> found = ofReader.putIfAbsent(writer, List.of());
        if (found != null) {
            return found;
        }
        count(STEPS_PER_PAIR);
        depth++;
        List<Problem> all = new ArrayList<>();
        compare(reader, writer, all);
        depth--;
        found = List.copyOf(all.subList(0, Math.min(all.size(), MAX_PROBLEMS)));
        count(found.size());
        ofReader.put(writer, found);
        return found;
    }

    private void compare(Schema reader, Schema writer, List<Problem> all) {
        if (writer.isUnion()) {
            compareBranches(reader, writer, all);
        } else if (reader.isUnion()) {
            if (!hasBranchFor(reader, writer)) {
                all.add(missingBranch("", writer));
            }
        } else if (reader.getType() != writer.getType()) {
            askLibrary(reader, writer, all);
        } else {
            switch (reader.getType()) {
                case ARRAY -> all.addAll(within("/items", reader.getElementType(), writer.getElementType()));
                case MAP -> all.addAll(within("/values", reader.getValueType(), writer.getValueType()));
                case RECORD -> compareRecords(reader, writer, all);
                case ENUM -> compareEnums(reader, writer, all);
                default -> askLibrary(reader, writer, all);
            }
        }
    }

    private void compareBranches(Schema reader, Schema writer, List<Problem> all) {
        for (int index = 0; index < writer.getTypes().size() && all.size() < MAX_PROBLEMS; index++) {
            Schema branch = writer.getTypes().get(index);
            if (!reader.isUnion()) {
                all.addAll(within("/" + index, reader, branch));
            } else if (!hasBranchFor(reader, branch)) {
                all.add(missingBranch("/" + index, branch));
            }
        }
    }

    private boolean hasBranchFor(Schema union, Schema writer) {
        count(union.getTypes().size());
        for (Schema branch : union.getTypes()) {
            boolean isOther =
                    isNamed(branch) && !(isNamed(writer) && SchemaCompatibility.schemaNameEquals(branch, writer));
            if (!isOther && walk(branch, writer).isEmpty()) {
                return true;
            }
        }
        return false;
    }

    private static boolean isNamed(Schema schema) {
        return switch (schema.getType()) {
            case RECORD, ENUM, FIXED -> true;
            default -> false;
        };
    }

    /** The walk recurses through this method. Its other work has methods of its own, which keeps its stack frame small. */
    private void compareRecords(Schema reader, Schema writer, List<Problem> all) {
        compareNames(reader, writer, all);
        List<Schema.Field> fields = reader.getFields();
        count(fields.size());
        for (int index = 0; index < fields.size() && all.size() < MAX_PROBLEMS; index++) {
            Schema.Field written = writtenField(fields.get(index), writer, all);
            if (written != null) {
                String outer = fieldName;
                fieldName = fields.get(index).name();
                all.addAll(within(typeOfField(index), fields.get(index).schema(), written.schema()));
                fieldName = outer;
            }
        }
    }

    private void compareNames(Schema reader, Schema writer, List<Problem> all) {
        if (!SchemaCompatibility.schemaNameEquals(reader, writer)) {
            all.add(problem(SchemaIncompatibilityType.NAME_MISMATCH, "/name", "expected: " + writer.getFullName()));
        }
    }

    /** The one field of the writer that this field reads. Adds a problem for several, and for none without a default. */
    private Schema.@Nullable Field writtenField(Schema.Field field, Schema writer, List<Problem> all) {
        List<Schema.Field> written = Stream.concat(Stream.of(field.name()), field.aliases().stream())
                .distinct()
                .flatMap(name -> Stream.ofNullable(writer.getField(name)))
                .toList();
        if (written.size() > 1) {
            all.add(problem(
                    SchemaIncompatibilityType.NAME_MISMATCH,
                    "/fields/" + field.pos(),
                    "the name and the aliases of " + field.name() + " match several written fields"));
        } else if (written.isEmpty() && !field.hasDefaultValue()) {
            all.add(problem(
                    SchemaIncompatibilityType.READER_FIELD_MISSING_DEFAULT_VALUE,
                    "/fields/" + field.pos(),
                    field.name()));
        }
        return written.size() == 1 ? written.get(0) : null;
    }

    private static String typeOfField(int index) {
        return "/fields/" + index + "/type";
    }

    /** The library searches a list for each symbol, which takes a minute for 100,000. */
    private void compareEnums(Schema reader, Schema writer, List<Problem> all) {
        compareNames(reader, writer, all);
        count(writer.getEnumSymbols().size());
        List<String> missing = writer.getEnumSymbols().stream()
                .filter(symbol -> !reader.hasEnumSymbol(symbol))
                .sorted()
                .toList();
        if (!missing.isEmpty() && (reader.getEnumDefault() == null || !reader.hasEnumSymbol(reader.getEnumDefault()))) {
            all.add(problem(SchemaIncompatibilityType.MISSING_ENUM_SYMBOLS, "/symbols", missing.toString()));
        }
    }

    private void askLibrary(Schema reader, Schema writer, List<Problem> all) {
        for (var found : SchemaCompatibility.checkReaderWriterCompatibility(reader, writer)
                .getResult()
                .getIncompatibilities()) {
            all.add(problem(
                    found.getType(), found.getLocation().equals("/") ? "" : found.getLocation(), found.getMessage()));
        }
    }

    private List<Problem> within(String place, Schema reader, Schema writer) {
        int length = path.length();
        path.append(place);
        List<Problem> found = walk(reader, writer);
        path.setLength(length);
        return found;
    }

    private Problem missingBranch(String place, Schema writer) {
        return problem(
                SchemaIncompatibilityType.MISSING_UNION_BRANCH,
                place,
                "reader union lacking writer type: " + writer.getType());
    }

    private Problem problem(SchemaIncompatibilityType type, String place, String message) {
        count(4L * (path.length() + fieldName.length() + message.length()));
        return new Problem(type, path.isEmpty() && place.isEmpty() ? "/" : path + place, fieldName, message);
    }

    private void count(long more) {
        steps += more;
        if (steps > MAX_STEPS || depth > MAX_DEPTH) {
            throw tooLarge();
        }
    }

    private static InvalidSchema tooLarge() {
        return new InvalidSchema("the schemas are too large to compare: it takes more than " + MAX_STEPS + " steps, "
                + MAX_DEPTH + " levels or the thread's stack");
    }
}
