/** Tells who uses a topic, and deletes its records. */
package io.ottla.admin.topic;
