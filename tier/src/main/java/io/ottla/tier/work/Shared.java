package io.ottla.tier.work;

import io.ottla.tier.copy.Round;

/** What the parts of a node's worker share. */
record Shared(WorkerHost host, StoreBinding binding, StoreKeeper keeper, Commits commits, Round.Tools tools) {
    Jobs jobs() {
        return new Jobs(host);
    }
}
