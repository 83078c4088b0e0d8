package io.ottla.actors.metadata;

/** A change of a link. A request gives its name in lower case as {@link Links#ACTION}. */
public enum LinkAction {
    CREATE,
    UPDATE,
    DELETE
}
