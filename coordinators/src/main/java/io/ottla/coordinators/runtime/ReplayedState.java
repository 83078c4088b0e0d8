package io.ottla.coordinators.runtime;

import java.util.Collection;

/** The result of a log replay: the entities that need an actor, the idle ones, and which have records in open transactions. */
record ReplayedState(Collection<IdleEntities.Awake> busy, IdleEntities idle, OpenTransactions transactions) {}
