/** The node's side: finds application processes and merges their answers. It loads no class of the engine. */
package io.ottla.streamsnode.http;
