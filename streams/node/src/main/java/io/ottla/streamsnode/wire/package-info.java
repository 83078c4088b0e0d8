/** What nodes and application processes exchange. */
package io.ottla.streamsnode.wire;
