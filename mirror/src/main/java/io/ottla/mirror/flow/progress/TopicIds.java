package io.ottla.mirror.flow.progress;

/** The ids of a source topic and of its copy. An unknown id is empty. */
public record TopicIds(String original, String copy) {}
