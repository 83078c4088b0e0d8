/** The application's process: task actors and the query port. */
package io.ottla.streamsnode.host;
