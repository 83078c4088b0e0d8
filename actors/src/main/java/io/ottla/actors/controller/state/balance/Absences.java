package io.ottla.actors.controller.state.balance;

import java.util.Set;

/**
 * The brokers by how long they have been absent or present, as the {@link AbsenceBook} counts it.
 *
 * @param lost registered, but gone for so long that their replicas are replaced
 * @param settled unfenced for so long that a replica which is still out of sync is not expected to catch up
 * @param away gone for longer than a restart takes
 * @param awaited the brokers that healing has long been waiting for, while it pauses because half of the brokers are gone
 */
record Absences(Set<Integer> lost, Set<Integer> settled, Set<Integer> away, Set<Integer> awaited) {
    static final Absences NONE = new Absences(Set.of(), Set.of(), Set.of(), Set.of());
}
