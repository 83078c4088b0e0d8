package io.ottla.multinode.faults;

/**
 * A fault that has begun, and lasts until the round ends it. All clients must go on meanwhile, if all other nodes are well.
 *
 * @param check waits for what else the cluster must do and say, if this is the only fault
 * @param end ends the fault, and does what the manual asks of an operator; it does not wait for the cluster
 */
record Fault(Runnable check, Runnable end) {}
