package io.ottla.registry.state;

import java.util.Optional;

/** A registration that has passed its checks, which may take long. What is left takes no longer than writing the schema. */
public sealed interface Checked {
    /** The subject has the schema already. */
    record Existing(SchemaVersion version) implements Checked {}

    /** The schema is to become a new version. */
    non-sealed interface New extends Checked {
        /**
         * Gives the version its id in a state that may be newer than the checked one.
         *
         * @return empty if something that the checks have read has changed since, so that they must run again
         * @throws Refused if no id is left
         */
        Optional<Decision<SchemaVersion>> place(RegistryImage image);
    }
}
