/** The one rule by which connectors, flows and links count as stalled. It uses no clock, thread or I/O. */
package io.ottla.parts.stall;
