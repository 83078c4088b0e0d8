package io.ottla.coordinators.delivery;

import io.ottla.coordinators.delivery.state.Demand;

/**
 * What a fetch may still take.
 *
 * @param minBytes less than this is not worth an answer yet
 * @param first whether the fetch has nothing yet, so that it takes a batch of any size
 */
public record FetchBudget(Demand demand, int minBytes, int maxBytes, boolean first) {
    FetchBudget after(int records, int bytes) {
        return new FetchBudget(
                new Demand(demand.member(), demand.maxRecords() - records, demand.exact()), 0, maxBytes - bytes, false);
    }

    boolean isUsedUp() {
        return !first && (demand.maxRecords() <= 0 || maxBytes <= 0);
    }
}
