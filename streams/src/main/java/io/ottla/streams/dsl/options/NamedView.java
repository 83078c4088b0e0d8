package io.ottla.streams.dsl.options;

import org.apache.kafka.streams.kstream.Named;

/** Reads a name; null means that it is generated. */
public final class NamedView extends Named {
    private NamedView(Named named) {
        super(named);
    }

    /** The given name, or null to generate one. */
    public static String of(Named named) {
        return new NamedView(named).name;
    }
}
