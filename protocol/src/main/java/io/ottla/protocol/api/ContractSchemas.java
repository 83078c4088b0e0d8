package io.ottla.protocol.api;

import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Tries the schemas of new data contracts, so that a contract is refused before its records are. Event loops call it, so it does not block. */
public interface ContractSchemas {
    /** Finds no fault. */
    ContractSchemas NONE = _ -> CompletableFuture.completedFuture(Map.of());

    /**
     * Why topics cannot get these settings, by topic. The stage does not fail.
     *
     * @param settings all that each topic is to have of its own
     */
    CompletionStage<Map<String, String>> findFaults(Map<String, Map<String, String>> settings);
}
