package io.ottla.connect.worker;

/** One life of a connector or task. One thread calls {@link #run}; any thread may call the rest, which never blocks. */
interface Run {
    /** Runs until stopped. A failure is thrown after the cleanup. */
    void run();
    /** Suspends the flow of records. */
    void pause();
    /** Ends a pause. */
    void resume();
    /** Asks for a last offset commit and a clean stop. */
    void stop();
    /** Ends writes, offset commits and listener calls, and interrupts the plugin. */
    void abandon();
    /** Whether the plugin may still overwrite what a successor writes, even after {@link #abandon}. */
    default boolean mayOverwrite() {
        return false;
    }
    /** The plugin's version. */
    String version();
}
