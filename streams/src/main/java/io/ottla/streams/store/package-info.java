/**
 * The state stores: typed stores over caches over stores of bytes, in memory or in RocksDB. The package is large because
 * these layers share private state.
 */
package io.ottla.streams.store;
