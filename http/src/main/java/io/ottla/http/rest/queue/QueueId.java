package io.ottla.http.rest.queue;

/** A topic as one user reads it in one share group. */
public record QueueId(String principal, String group, String topic) {}
