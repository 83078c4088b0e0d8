package io.ottla.storage;

import java.io.IOException;

/** A change that a {@link LogRepair} asks of the log's single writer. It is void if the log was cut since its view. */
public final class RepairChange {
    final LogView view;
    final Change change;
    private final boolean findsDamage;

    /** Returns false, and has done nothing, if the log is not what the change was made for. */
    interface Change {
        boolean make(RepairWriter log) throws IOException;
    }

    RepairChange(LogView view, Change change) {
        this(view, false, change);
    }

    RepairChange(LogView view, boolean findsDamage, Change change) {
        this.view = view;
        this.findsDamage = findsDamage;
        this.change = change;
    }

    /** Whether a check has found damage. The whole disk may be to blame. */
    public boolean findsDamage() {
        return findsDamage;
    }
}
