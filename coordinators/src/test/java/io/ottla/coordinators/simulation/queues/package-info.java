/** A work queue on the simulated cluster: share partitions, their coordinator, a dead-letter queue and workers. */
package io.ottla.coordinators.simulation.queues;
