/** The messages on the pipe between a node and its Connect workers. */
package io.ottla.connect.ipc;
