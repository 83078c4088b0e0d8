package io.ottla.server.contract;

import io.ottla.actors.partition.AppendReply;
import io.ottla.parts.ContractCounts;
import io.ottla.protocol.api.records.Contracts;
import io.ottla.protocol.api.records.Contracts.Verdict;
import io.ottla.records.contract.Breach;
import io.ottla.storage.append.AppendResult.Rejected;
import io.ottla.storage.append.RecordError;
import io.ottla.storage.append.Rejection;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The wrong records of one batch, and the verdict that follows from them. They are counted when the partition has answered. */
final class Findings {
    /** As many as a response lists. */
    private static final int MAX_LISTED = 10_000;

    private static final int MAX_MESSAGES = 100;
    private static final int MAX_MESSAGE_CHARS = 1_000;

    private final String topic;
    private final String client;
    private final boolean refuses;
    private final ContractCounts counts;
    private final List<RecordError> listed = new ArrayList<>();
    private final Map<String, String> messages = new HashMap<>();
    private final Map<String, Integer> records = new HashMap<>();
    private final Map<String, String> reasons = new HashMap<>();

    Findings(Contracts.Batch batch, boolean refuses, ContractCounts counts) {
        this.topic = batch.partition().topic();
        this.client = batch.context().clientId();
        this.refuses = refuses;
        this.counts = counts;
    }

    static String reason(Breach breach) {
        return breach.message().substring(0, Math.min(breach.message().length(), MAX_MESSAGE_CHARS));
    }

    void add(int index, Breach breach) {
        String message = reason(breach);
        note(breach.cause().label(), message);
        if (refuses && listed.size() < MAX_LISTED) {
            if (messages.size() < MAX_MESSAGES) {
                messages.putIfAbsent(message, message);
            }
            listed.add(
                    new RecordError(index, messages.getOrDefault(message, "The record breaks the topic's contract")));
        }
    }

    private void note(String cause, String reason) {
        records.merge(cause, 1, Integer::sum);
        reasons.put(cause, reason);
    }

    /** The verdict on a batch that was read. */
    Verdict decided() {
        if (records.isEmpty()) {
            return Verdict.PASSED;
        }
        if (!refuses) {
            return verdict(null);
        }
        RecordError first = listed.get(0);
        String summary = "Record " + first.batchIndex() + " of the batch breaks the contract of topic " + topic + ". "
                + first.message();
        return verdict(new Rejected(Rejection.INVALID_RECORD, summary, List.copyOf(listed)));
    }

    /** The verdict on a batch about which the node cannot tell. A refused one comes again, so its records are not counted now. */
    Verdict undecided(String why) {
        if (refuses) {
            records.clear();
        }
        String message = "The contract of topic " + topic + " cannot be checked now: " + why;
        note(ContractCounts.UNDECIDED, message);
        return verdict(refuses ? new Rejected(Rejection.CONTRACT_UNDECIDED, message) : null);
    }

    private Verdict verdict(@Nullable Rejected objection) {
        return new Verdict(objection, answer -> {
            boolean applied = objection == null
                    ? answer instanceof AppendReply.Accepted
                    : answer instanceof AppendReply.Refused refused
                            && refused.message().equals(objection.message());
            if (applied) {
                records.forEach((cause, count) ->
                        counts.add(topic, cause, refuses, count, client, reasons.getOrDefault(cause, "")));
            }
        });
    }
}
