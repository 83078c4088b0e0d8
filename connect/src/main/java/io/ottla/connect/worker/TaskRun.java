package io.ottla.connect.worker;

import io.ottla.connect.task.TaskReport;

/** One life of a task. */
interface TaskRun extends Run {
    /** What the task is doing. It answers while the plugin is blocked, too. */
    TaskReport report();
}
