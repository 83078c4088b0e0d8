/** What the loop of a running task uses: its scope, the requests to it, and its measurements. */
package io.ottla.connect.task;
