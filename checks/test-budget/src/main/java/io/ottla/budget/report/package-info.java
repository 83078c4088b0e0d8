/** Reads the reports of a run, prints them, and renews the table from them. */
@NullMarked
package io.ottla.budget.report;

import org.jspecify.annotations.NullMarked;
