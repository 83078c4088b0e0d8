/** The reader through which a node fetches users' records for HTTP callers. */
package io.ottla.clients.read;
