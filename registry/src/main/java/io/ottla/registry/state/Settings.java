package io.ottla.registry.state;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Reads and changes the configuration and the mode of subjects and contexts. */
public final class Settings {
    private Settings() {}

    /**
     * Changes the configuration of a scope; answers all of it.
     *
     * @param change fields by name; a level may be called {@code compatibility} or {@code compatibilityLevel}
     * @throws Refused with 42203, 42205 or 42210
     */
    public static Decision<Config> putConfig(RegistryImage image, SubjectName scope, JsonNode change) {
        requireWritable(image, scope);
        Config changed = image.ownConfig(scope).orElse(Config.none()).changedBy(ConfigChanges.validated(change));
        return new Decision<>(List.of(new LogEntry.ConfigPut(scope, changed)), changed);
    }

    /**
     * Lets a scope inherit again; answers what it had.
     *
     * @throws Refused with 40401 or 42205
     */
    public static Decision<Config> deleteConfig(RegistryImage image, SubjectName scope) {
        requireWritable(image, scope);
        boolean global = scope.equals(SubjectName.GLOBAL) || scope.equals(SubjectName.ALL_CONTEXTS);
        Config had = image.ownConfig(scope)
                .or(() -> global ? Optional.of(Config.none()) : Optional.empty())
                .orElseThrow(() -> Refused.subjectNotFound(scope));
        boolean set = image.ownConfig(scope).isPresent();
        return new Decision<>(
                set ? List.of(new LogEntry.ConfigRemoved(scope)) : List.of(), withItsLevel(image, scope, had));
    }

    /** Clients expect a level in each configuration, so one that sets none shows the level that it inherits. */
    private static Config withItsLevel(RegistryImage image, SubjectName scope, Config own) {
        return own.with(image.config(scope).level().orElseThrow());
    }

    /**
     * The configuration of a scope.
     *
     * @param inherit whether to answer what holds when it has none of its own
     * @throws Refused with 40408 if it has none
     */
    public static Config config(RegistryImage image, SubjectName scope, boolean inherit) {
        return inherit || scope.equals(SubjectName.GLOBAL)
                ? image.config(scope)
                : withItsLevel(image, scope, image.ownConfig(scope).orElseThrow(() -> Refused.noConfig(scope)));
    }

    /**
     * Sets the mode of a scope. Entering IMPORT without force permanently deletes the soft-deleted versions in it.
     *
     * @param force lets schemas be imported beside those that are there
     * @throws Refused with 42204, 42205 or 42206
     */
    public static Decision<Mode> putMode(RegistryImage image, SubjectName scope, String name, boolean force) {
        Mode mode = Mode.named(name).orElseThrow(Refused::invalidMode);
        if (mode == Mode.FORWARD && !scope.equals(SubjectName.ALL_CONTEXTS)) {
            throw new Refused(42204, "Forward mode only supported on global level: use /mode/:.__GLOBAL:");
        }
        boolean entering = mode == Mode.IMPORT && image.mode(scope) != Mode.IMPORT;
        List<LogEntry> entries = new ArrayList<>();
        if (entering && !force) {
            List<SchemaVersion> existing = image.within(scope);
            if (!existing.stream().allMatch(SchemaVersion::deleted)) {
                throw Refused.notPermitted("Cannot import since found existing subjects");
            }
            entries.addAll(Deletions.purge(image, existing));
        }
        entries.add(new LogEntry.ModePut(scope, mode));
        return new Decision<>(entries, mode);
    }

    /** Removes the mode of a scope, whether it has one or not. */
    public static Decision<SubjectName> clearMode(SubjectName scope) {
        return new Decision<>(List.of(new LogEntry.ModeRemoved(scope)), scope);
    }

    /**
     * Lets a scope inherit its mode again; answers the one it had.
     *
     * @param recursive also those of all subjects in it
     * @throws Refused with 40401 if it has none
     */
    public static Decision<Mode> deleteMode(RegistryImage image, SubjectName scope, boolean recursive) {
        List<LogEntry> entries = new ArrayList<>();
        image.ownMode(scope).ifPresent(mode -> entries.add(new LogEntry.ModeRemoved(scope)));
        if (entries.isEmpty() && !scope.name().isEmpty()) {
            throw Refused.subjectNotFound(scope);
        }
        if (recursive && scope.name().isEmpty()) {
            image.modes.keySet().stream()
                    .filter(other -> !other.equals(scope) && other.isWithin(scope))
                    .sorted()
                    .forEach(other -> entries.add(new LogEntry.ModeRemoved(other)));
        }
        return new Decision<>(entries, image.ownMode(scope).orElse(Mode.READWRITE));
    }

    /**
     * The mode of a scope.
     *
     * @param inherit whether to answer what holds when it has none of its own
     * @throws Refused with 40409 if it has none
     */
    public static Mode mode(RegistryImage image, SubjectName scope, boolean inherit) {
        return inherit || scope.equals(SubjectName.GLOBAL)
                ? image.mode(scope)
                : image.ownMode(scope).orElseThrow(() -> Refused.noMode(scope));
    }

    private static void requireWritable(RegistryImage image, SubjectName scope) {
        if (image.mode(scope).isReadOnly()) {
            throw Refused.notPermitted("The mode of " + (scope.name().isEmpty() ? "the registry" : "subject " + scope)
                    + " allows no changes");
        }
    }
}
