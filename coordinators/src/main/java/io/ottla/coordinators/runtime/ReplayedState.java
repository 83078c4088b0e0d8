package io.ottla.coordinators.runtime;

import io.ottla.coordinators.runtime.state.Entity;
import java.util.Map;

/** The result of a log replay: the entities, and which of them have records in open transactions. */
record ReplayedState(Map<String, Entity> entities, OpenTransactions transactions) {}
