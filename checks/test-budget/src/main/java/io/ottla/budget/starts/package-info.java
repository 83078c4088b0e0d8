/** Counts the nodes and JVMs that each test class starts, and fails a class that exceeds its row. */
@NullMarked
package io.ottla.budget.starts;

import org.jspecify.annotations.NullMarked;
