/** ACLs, users and quotas. */
package io.ottla.admin.access;
