package io.ottla.actors.marker;

/** A transactional producer's id, and the epoch that fences its earlier incarnations. */
public record TransactionalProducer(long id, short epoch) {}
