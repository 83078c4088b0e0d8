/** The worker process, and the life cycle of connectors and tasks in it. */
package io.ottla.connect.worker;
