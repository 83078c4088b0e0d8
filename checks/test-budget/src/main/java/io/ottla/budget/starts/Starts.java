package io.ottla.budget.starts;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.regex.Pattern;

/**
 * What the running test class has started. The counts must not depend on timing or on the order of classes, so:
 *
 * <ul>
 *   <li>A node that starts again in its folder counts once. So does a command that a test repeats while it waits.
 *   <li>A node that outlives the class is shared with later ones, and counts for no class.
 * </ul>
 */
public final class Starts {
    /** The starts of this JVM, which runs one class at a time. */
    public static final Starts OF_THIS_JVM = new Starts();

    private static final Pattern STARTS_JVM = Pattern.compile("\\b(ottla|java|mvn)\"?(\\s|$)");

    private final Map<String, BooleanSupplier> runningByFolder = new HashMap<>();
    private final Set<List<String>> commands = new HashSet<>();

    Starts() {}

    /** How many nodes and other JVMs a class has started. */
    public record Count(int nodes, int jvms) {}

    /** Counts a node by its folder. */
    public synchronized void node(String folder, BooleanSupplier isRunning) {
        runningByFolder.put(folder, isRunning);
    }

    /** Counts a command or a peer, if it starts a JVM. Other programs cost little. */
    public synchronized void command(List<String> words) {
        if (STARTS_JVM.matcher(String.join(" ", words)).find()) {
            commands.add(List.copyOf(words));
        }
    }

    /** Returns the count of the class that has just ended, and begins the next. */
    synchronized Count endOfClass() {
        runningByFolder.values().removeIf(BooleanSupplier::getAsBoolean);
        Count count = new Count(runningByFolder.size(), commands.size());
        runningByFolder.clear();
        commands.clear();
        return count;
    }
}
