/**
 * Ottla beside Apache Kafka 4.4.0: seeded sequences of operations go to both as raw requests, and every response is compared.
 * {@code Generator} draws the {@code Operation}s, {@code Run} applies them and {@code Twin} compares.
 */
package io.ottla.multinode.twin;
