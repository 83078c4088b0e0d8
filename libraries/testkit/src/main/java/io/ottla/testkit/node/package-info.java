/** The bridge to the node's class loader. Not API: types are public only because two class loaders share them. */
package io.ottla.testkit.node;
