/** What the plugins of Connect and of flows see of the node's jar. */
package io.ottla.parts.plugin;
