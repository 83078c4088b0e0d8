/** Checks that the targets of the Makefile run every test of the repository. */
package io.ottla.multinode.layers;
