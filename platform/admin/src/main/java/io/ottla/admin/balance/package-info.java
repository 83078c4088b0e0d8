/** Moves replicas, elects leaders, and gives the balancer orders. */
package io.ottla.admin.balance;
