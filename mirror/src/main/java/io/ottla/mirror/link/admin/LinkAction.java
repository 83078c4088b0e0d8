package io.ottla.mirror.link.admin;

/** A change of a link, as a broker's enum of this name has it. A request gives its name in lower case. */
public enum LinkAction {
    CREATE,
    UPDATE,
    DELETE
}
