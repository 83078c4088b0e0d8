/** Finds and aborts transactions. */
package io.ottla.admin.transaction;
