/** The controller with its balancer, over brokers that are modelled as disks and byte counts. */
package io.ottla.actors.simulation.balance;
