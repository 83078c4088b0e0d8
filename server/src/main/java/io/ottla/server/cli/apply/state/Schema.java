package io.ottla.server.cli.apply.state;

import java.util.List;
import java.util.Map;

/**
 * A version of a subject.
 *
 * @param references by their names in the text, in their order
 * @param contract {@code metadata} and {@code ruleSet} as JSON, if it has them
 * @param version the number by which the files' references name it, or 0; the registry may give it another
 * @param compatibility the mode in which it is registered; empty for the subject's
 * @param place the file and line; empty for a version of the cluster
 */
public record Schema(
        String type,
        String text,
        Map<String, Target> references,
        Map<String, String> contract,
        int version,
        String compatibility,
        String place) {
    /** The keys of {@link #contract}. */
    public static final List<String> CONTRACT = List.of("metadata", "ruleSet");

    /** What a reference leads to. The version 0 is the last one. */
    public record Target(String subject, int version) {}

    /** Whether a key of a subject or of a version takes a JSON object. */
    public static boolean isJson(String key) {
        return key.matches("(?i).*(metadata|ruleSet)");
    }

    /** Whether a key of a subject takes true or false. */
    public static boolean isSwitch(String key) {
        return key.matches("normalize|validate.*");
    }

    /** A copy with another number and mode. */
    public Schema with(int otherVersion, String otherCompatibility) {
        return new Schema(type, text, references, contract, otherVersion, otherCompatibility, place);
    }
}
