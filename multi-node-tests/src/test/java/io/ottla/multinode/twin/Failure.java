package io.ottla.multinode.twin;

import java.util.List;
import java.util.stream.Collectors;

/** A sequence whose last operation fails, and why. */
record Failure(List<Operation> operations, RuntimeException cause) {
    /** The sequence, one operation a line, and what differed. */
    String describe() {
        return operations.stream().map(operation -> "  " + operation + "\n").collect(Collectors.joining()) + reason();
    }

    /** What differed. */
    String reason() {
        return cause instanceof Difference ? String.valueOf(cause.getMessage()) : cause.toString();
    }
}
