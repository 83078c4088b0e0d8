package org.apache.kafka.streams.kstream;

import java.util.Objects;
import org.apache.kafka.streams.errors.TopologyException;

/** The name of a processor. */
public class Named implements NamedOperation<Named> {
    static final Named GENERATED = new Named((String) null);
    protected String name;

    protected Named(Named named) {
        this(Objects.requireNonNull(named, "named cannot be null").name);
    }

    protected Named(String name) {
        if (name != null) {
            validate(name);
        }
        this.name = name;
    }

    public static Named as(String name) {
        return new Named(Objects.requireNonNull(name, "name cannot be null"));
    }

    @Override
    public Named withName(String name) {
        return as(name);
    }

    protected static void validate(String name) {
        if (!name.matches("[a-zA-Z0-9._-]{1,249}") || name.equals(".") || name.equals("..")) {
            throw new TopologyException("Name \"" + name
                    + "\" is illegal: use 1 to 249 ASCII letters, digits, dots, underscores or hyphens");
        }
    }
}
