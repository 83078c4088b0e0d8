package io.ottla.connect.task;

/** Receives the events of a task on the task's thread. */
public interface TaskListener {
    /** The task has started or resumed. */
    void running();
    /** The task has paused. */
    void paused();
    /** The task reads or writes this topic for the first time. */
    void topicUsed(String topic);
    /**
     * Whether this worker still owns the task, and older generations are fenced. May block.
     */
    boolean confirmOwnership();

    /** Whether the task may begin a write. Any thread may ask; it never blocks. */
    boolean hasLease();
}
