package io.ottla.coordinators.group.state;

import io.ottla.coordinators.runtime.state.CoordinatorRecord;
import io.ottla.coordinators.runtime.state.Moment;
import io.ottla.coordinators.runtime.state.Outcome;
import java.util.List;

/** A kind of group that is neither classic nor consumer, and never converts to another kind while it has members. */
interface SeparateMembership extends GroupMembership {
    /** The group's epoch. */
    int epoch();

    /** How many members it has. */
    int size();

    /** The log is replayed, and the group goes live. */
    void start(Moment now);

    /** This coordinator gives the group up. */
    void stop();

    /** Records of the group were refused. */
    void refused();

    /** A member has sent something that cannot be decided yet. */
    void heardOf(String memberId, Moment now);

    /** When {@link #onTime} has something to do at the earliest, steady clock. */
    long nextDeadlineMs();

    /** Decides what the passing of time brings. */
    Outcome onTime(Moment now);

    /** Adds the records that restore the group, and returns true, if it waits for nothing. */
    boolean rest(List<CoordinatorRecord> records);
}
