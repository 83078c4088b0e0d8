package io.ottla.coordinators.delivery;

import io.ottla.coordinators.delivery.state.Demand;

/**
 * What a fetch may still take.
 *
 * @param minBytes less than this is not worth an answer yet
 * @param first whether the fetch has nothing yet, so that it takes a batch of any size
 * @param cut whether the member wants its records without the rest of their batches
 */
public record FetchBudget(Demand demand, int minBytes, int maxBytes, boolean first, boolean cut) {
    FetchBudget after(int records, int bytes) {
        return new FetchBudget(demand.after(records), 0, maxBytes - bytes, false, cut);
    }

    boolean isUsedUp() {
        return !first && (demand.maxRecords() <= 0 || maxBytes <= 0);
    }
}
