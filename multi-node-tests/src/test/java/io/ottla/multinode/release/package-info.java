/** Today's build against the earlier releases: their programs keep working, and their data keeps opening. */
package io.ottla.multinode.release;
