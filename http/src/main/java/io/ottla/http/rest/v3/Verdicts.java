package io.ottla.http.rest.v3;

import com.fasterxml.jackson.databind.JsonNode;
import io.ottla.http.rest.queue.Acknowledgements.ReceiptVerdict;
import io.ottla.http.rest.queue.Verdict;
import io.ottla.web.endpoint.Call;
import io.ottla.web.endpoint.HttpError;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Function;
import org.apache.kafka.clients.consumer.AcknowledgeType;

/** Parses what workers say of leased records. A duration that its verdict does not take is refused, because it would have no effect. */
final class Verdicts {
    static final List<AcknowledgeType> TYPES =
            List.of(AcknowledgeType.ACCEPT, AcknowledgeType.RELEASE, AcknowledgeType.REJECT, AcknowledgeType.RENEW);
    static final String LEASE_MS = "lease_ms";

    private static final String DELAY_MS = "delay_ms";
    private static final String BEGUN = "begun";
    private static final String REASON = "reason";

    private Verdicts() {}

    /** The values that a verdict takes. */
    static List<String> takenBy(AcknowledgeType type) {
        return switch (type) {
            case ACCEPT -> List.of();
            case RELEASE -> List.of(DELAY_MS, BEGUN);
            case REJECT -> List.of(REASON);
            case RENEW -> List.of(LEASE_MS);
        };
    }

    /** An entry of a list, or a message on a WebSocket. It may repeat the lease's duration, as a leased record has it. */
    static ReceiptVerdict of(JsonNode entry) {
        if (!entry.has("type") && !entry.has("offset") && entry.valueStream().anyMatch(Verdicts::namesAnother)) {
            throw Fields.missing("type");
        }
        AcknowledgeType type = AcknowledgementRequest.type(entry, TYPES);
        return new ReceiptVerdict(
                Fields.requiredText(entry, "receipt"),
                verdict(
                        type,
                        name -> name.equals(LEASE_MS) && type != AcknowledgeType.RENEW
                                ? Optional.empty()
                                : value(entry, name)));
    }

    /** A verdict in a misnamed field must not accept the job. */
    private static boolean namesAnother(JsonNode value) {
        return TYPES.stream()
                .anyMatch(type -> type != AcknowledgeType.ACCEPT && type.name().equalsIgnoreCase(value.asText()));
    }

    /** The call for one receipt, with its values in the query or in a JSON body. */
    static ReceiptVerdict of(Call call, AcknowledgeType type, JsonNode body) {
        return new ReceiptVerdict(
                call.parameter("receipt"),
                verdict(
                        type,
                        name -> call.query(name)
                                .or(() -> takenBy(type).contains(name) ? value(body, name) : Optional.empty())));
    }

    /** The duration that a lease request asks for. */
    static OptionalInt leaseMs(Call call) {
        return duration(LEASE_MS, call.query(LEASE_MS), Verdict.MIN_LEASE_MS);
    }

    private static Optional<String> value(JsonNode object, String name) {
        JsonNode value = object.path(name);
        return value.isMissingNode() || value.isNull()
                ? Optional.empty()
                : Optional.of(value.isTextual() ? value.textValue() : value.toString());
    }

    private static Verdict verdict(AcknowledgeType type, Function<String, Optional<String>> values) {
        for (String name : List.of(DELAY_MS, LEASE_MS)) {
            if (!takenBy(type).contains(name) && values.apply(name).isPresent()) {
                throw HttpError.of(400, type.name() + " takes no " + name);
            }
        }
        OptionalInt durationMs = type == AcknowledgeType.RENEW
                ? duration(LEASE_MS, values.apply(LEASE_MS), Verdict.MIN_LEASE_MS)
                : duration(DELAY_MS, values.apply(DELAY_MS), 0);
        String reason = type == AcknowledgeType.REJECT ? values.apply(REASON).orElse("") : "";
        boolean begun = isBegun(type, values.apply(BEGUN));
        if (!begun && durationMs.isPresent()) {
            throw HttpError.of(400, "A release with begun=false takes no " + DELAY_MS);
        }
        return new Verdict(type, durationMs, shortened(reason), begun);
    }

    /** An entry without a type accepts its job, so {@code begun=false} must not pass unnoticed there. */
    private static boolean isBegun(AcknowledgeType type, Optional<String> value) {
        String text = value.orElse("true").strip();
        if (text.equalsIgnoreCase("false") && type != AcknowledgeType.RELEASE) {
            throw HttpError.of(400, "Only RELEASE takes begun=false");
        } else if (type == AcknowledgeType.RELEASE && !text.matches("(?i)true|false")) {
            throw HttpError.of(400, BEGUN + " must be true or false");
        }
        return !text.equalsIgnoreCase("false");
    }

    /** A stack trace must not keep a job from being rejected. */
    private static String shortened(String reason) {
        if (reason.length() <= Verdict.MAX_REASON_CHARS) {
            return reason;
        }
        int end = Verdict.MAX_REASON_CHARS - 1;
        return reason.substring(0, Character.isHighSurrogate(reason.charAt(end - 1)) ? end - 1 : end) + "…";
    }

    private static OptionalInt duration(String name, Optional<String> text, int leastMs) {
        if (text.isEmpty()) {
            return OptionalInt.empty();
        }
        String digits = text.get().strip().replaceFirst("\\.0*$", "");
        long ms = digits.matches("\\d{1,10}") ? Long.parseLong(digits) : -1;
        if (ms < leastMs || ms > Verdict.MAX_DURATION_MS) {
            throw HttpError.of(
                    400,
                    name + " must be a whole number from " + leastMs + " to " + Verdict.MAX_DURATION_MS
                            + " (12 hours)");
        }
        return OptionalInt.of((int) ms);
    }
}
