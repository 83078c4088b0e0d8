package io.ottla.actors.controller.state.balance;

import java.util.Set;

/**
 * What the {@link AbsenceBook} concludes.
 *
 * @param lost registered, but gone for so long that their replicas are replaced
 * @param settled there for so long that what they still lack is not on its way
 * @param away gone for longer than a restart takes
 * @param awaited those that healing has long been waiting for, because half of the brokers are gone
 */
record Absences(Set<Integer> lost, Set<Integer> settled, Set<Integer> away, Set<Integer> awaited) {
    static final Absences NONE = new Absences(Set.of(), Set.of(), Set.of(), Set.of());
}
