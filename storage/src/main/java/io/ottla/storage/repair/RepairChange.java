package io.ottla.storage.repair;

import io.ottla.storage.LogView;
import java.io.IOException;

/** A change that a {@link LogRepair} asks of the log's single writer. It is dropped if the log was truncated since its view. */
public final class RepairChange {
    public final LogView view;
    public final Change change;
    private final boolean findsDamage;

    /** Applies the change. Returns false, and does nothing, if the log has changed since the change was prepared. */
    public interface Change {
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

    /** Whether the change reports damage that a check has found. The cause may be a failing disk. */
    public boolean findsDamage() {
        return findsDamage;
    }
}
