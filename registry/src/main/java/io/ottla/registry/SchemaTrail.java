package io.ottla.registry;

import io.ottla.limits.logging.AuditLog;
import io.ottla.limits.logging.AuditLog.Change;
import io.ottla.registry.state.Decision;
import io.ottla.registry.state.LogEntry;
import io.ottla.registry.state.SchemaVersion;
import io.ottla.registry.state.SubjectName;
import io.ottla.registry.store.Outcome;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Writes what one command has changed to the audit log. It shows no schema, metadata or rule, because they may hold secrets. */
final class SchemaTrail {
    private final AuditLog.Author author;
    private volatile List<LogEntry> entries = List.of();

    SchemaTrail(String principal) {
        this.author = new AuditLog.Author(principal, "Schema Registry");
    }

    /** A command may be decided several times, and the last decision counts. */
    <T> Decision<T> decided(Decision<T> decision) {
        entries = decision.entries();
        return decision;
    }

    void ended(@Nullable Outcome<?> outcome, @Nullable Throwable failure) {
        List<Change> changes =
                entries.stream().flatMap(entry -> change(entry).stream()).toList();
        if (failure != null) {
            changes.forEach(change -> AuditLog.mayHaveMade(author, change));
        } else if (outcome instanceof Outcome.Done) {
            changes.forEach(change -> AuditLog.made(author, change));
        }
    }

    /** Empty for the registry's own bookkeeping. */
    static Optional<Change> change(LogEntry entry) {
        return switch (entry) {
            case LogEntry.SchemaPut put -> {
                SchemaVersion schema = put.schema();
                yield Optional.of(of(schema.deleted() ? "DeleteSchema" : "RegisterSchema", schema.subject())
                        .with("version", schema.version())
                        .with("id", schema.id()));
            }
            case LogEntry.SchemaRemoved removed ->
                Optional.of(of("DeleteSchema", removed.key().subject())
                        .with("version", removed.key().version())
                        .with("permanent", true));
            case LogEntry.SubjectDeleted deleted -> Optional.of(of("DeleteSubject", deleted.subject()));
            case LogEntry.SubjectCleared cleared ->
                Optional.of(of("DeleteSubject", cleared.subject()).with("permanent", true));
            case LogEntry.ContextRemoved removed -> Optional.of(new Change("DeleteContext", removed.context()));
            default -> ofSettings(entry);
        };
    }

    private static Optional<Change> ofSettings(LogEntry entry) {
        return switch (entry) {
            case LogEntry.ConfigPut put -> {
                Change change = of("SetSchemaConfig", put.scope());
                new TreeMap<>(put.config().fields()).forEach((name, value) -> {
                    if (value.isValueNode()) {
                        change.with(name, value.asText());
                    } else {
                        change.withHidden(name);
                    }
                });
                yield Optional.of(change);
            }
            case LogEntry.ConfigRemoved removed -> Optional.of(of("DeleteSchemaConfig", removed.scope()));
            case LogEntry.ModePut put ->
                Optional.of(of("SetSchemaMode", put.scope()).with("mode", put.mode()));
            case LogEntry.ModeRemoved removed -> Optional.of(of("DeleteSchemaMode", removed.scope()));
            default -> Optional.empty();
        };
    }

    private static Change of(String action, SubjectName subject) {
        return new Change(action, subject.qualified());
    }
}
