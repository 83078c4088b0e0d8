package io.ottla.serdes.avro;

import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.apache.avro.Schema;

/** The differences between two compatible schemas that decide how a record of one is written with the other. */
final class SchemaDifferences {
    private final Set<List<String>> visitedRecords = new HashSet<>();
    private boolean convertible = true;
    private Optional<String> logicalTypeChange = Optional.empty();

    SchemaDifferences(Schema own, Schema target) {
        compare(own, target);
    }

    /** Whether field names and order agree, and each changed logical type has a conversion. */
    boolean convertible() {
        return convertible;
    }

    /** A change of unit or scale, which Avro's schema resolution ignores. */
    Optional<String> logicalTypeChange() {
        return logicalTypeChange;
    }

    private void compare(Schema own, Schema target) {
        if (own.isUnion()) {
            own.getTypes().forEach(branch -> compare(branch, target));
        } else if (target.isUnion()) {
            Integer index = target.getIndexNamed(own.getFullName());
            List<Schema> branches = index == null
                    ? target.getTypes()
                    : List.of(target.getTypes().get(index));
            branches.forEach(branch -> compare(own, branch));
        } else if (own.getProp("logicalType") != null
                && target.getProp("logicalType") != null
                && !unit(own).equals(unit(target))) {
            logicalTypeChange = Optional.of(unit(own) + " to " + unit(target));
            convertible &= LogicalTypes.data().getConversionFor(own.getLogicalType()) != null;
        } else if (own.getType() == target.getType()) {
            switch (own.getType()) {
                case RECORD -> compareFields(own, target);
                case ARRAY -> compare(own.getElementType(), target.getElementType());
                case MAP -> compare(own.getValueType(), target.getValueType());
                default -> {}
            }
        }
    }

    private void compareFields(Schema own, Schema target) {
        if (!visitedRecords.add(List.of(own.getFullName(), target.getFullName()))) {
            return;
        }
        convertible &= names(own).equals(names(target));
        for (Schema.Field to : target.getFields()) {
            own.getFields().stream()
                    .filter(from ->
                            to.name().equals(from.name()) || to.aliases().contains(from.name()))
                    .forEach(from -> compare(from.schema(), to.schema()));
        }
    }

    private static List<String> names(Schema record) {
        return record.getFields().stream().map(Schema.Field::name).toList();
    }

    private static String unit(Schema schema) {
        String name = schema.getProp("logicalType");
        return name.equals("decimal")
                ? "decimal of scale " + Objects.toString(schema.getObjectProp("scale"), "0")
                : name;
    }
}
