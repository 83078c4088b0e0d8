/** The table of costs, and the test classes that it must list. */
@NullMarked
package io.ottla.budget.table;

import org.jspecify.annotations.NullMarked;
