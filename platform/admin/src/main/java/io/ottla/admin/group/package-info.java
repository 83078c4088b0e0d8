/** Describes and resets groups of every kind. */
package io.ottla.admin.group;
