package io.ottla.server.cli.schema;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The registry words its findings as Confluent's does, for programs. Here they become sentences that begin with the field. */
public final class Findings {
    private static final Pattern FINDING = Pattern.compile("\\{errorType:'\\w+', description:'(.*)'}", Pattern.DOTALL);
    private static final Pattern DETAIL =
            Pattern.compile("\\{(oldSchemaVersion|oldSchema|compatibility): '?(.*?)'?}", Pattern.DOTALL);
    private static final Pattern IN_JSON = Pattern.compile("What is at path '#(.*?)' (.*)", Pattern.DOTALL);
    private static final Pattern IN_AVRO =
            Pattern.compile("(.*?) at path '.*?'(?: \\(in the field '(.*?)'\\))?: (.*)", Pattern.DOTALL);
    private static final Pattern IN_PROTOBUF = Pattern.compile("(The \\w+ '.*?') at path '.*?'(.*)", Pattern.DOTALL);
    private static final Pattern REFUSAL = Pattern.compile("(.*?), details: \\[(.*)]( \\(\\d+\\))", Pattern.DOTALL);

    private Findings() {}

    /** One sentence for each finding, and one for the version that was compared. The old schema's text is left out. */
    static List<String> explain(Stream<String> messages) {
        List<String> sentences = new ArrayList<>();
        Map<String, String> details = new HashMap<>();
        messages.forEach(message -> {
            Matcher detail = DETAIL.matcher(message);
            Matcher finding = FINDING.matcher(message);
            if (detail.matches()) {
                details.put(detail.group(1), detail.group(2));
            } else {
                sentences.add(finding.matches() ? named(finding.group(1)) : message);
            }
        });
        if (details.containsKey("oldSchemaVersion") && details.containsKey("compatibility")) {
            sentences.add("It was compared with version " + details.get("oldSchemaVersion")
                    + ", in the compatibility mode " + details.get("compatibility") + ".");
        }
        return sentences.stream().distinct().toList();
    }

    /** The message of a refused registration, with its findings worded by {@link #explain}. */
    public static String explainRefusal(String message) {
        Matcher refusal = REFUSAL.matcher(message);
        return !refusal.matches()
                ? message
                : refusal.group(1) + refusal.group(3) + ": "
                        + String.join(
                                "; ",
                                explain(Stream.of(refusal.group(2)
                                        .split(", (?=\\{(errorType|oldSchema|oldSchemaVersion|compatibility):)"))));
    }

    private static String named(String description) {
        Matcher json = IN_JSON.matcher(description);
        Matcher protobuf = IN_PROTOBUF.matcher(description);
        Matcher avro = IN_AVRO.matcher(description);
        if (json.matches()) {
            return inJsonSchema(List.of(json.group(1).split("/", -1))) + " " + json.group(2);
        } else if (protobuf.matches()) {
            return protobuf.group(1) + protobuf.group(2);
        } else if (avro.matches()) {
            return (avro.group(2) == null ? "" : avro.group(2) + ": ") + avro.group(1) + ": " + avro.group(3);
        }
        return description.replace(" at path '#/", " '");
    }

    /** Such as {@code lines[].price: minimum} for {@code #/properties/lines/items/properties/price/minimum}. */
    private static String inJsonSchema(List<String> steps) {
        StringBuilder field = new StringBuilder();
        String subject = "It";
        for (Iterator<String> next = steps.subList(1, steps.size()).iterator(); next.hasNext(); ) {
            String step = next.next();
            if (step.matches("properties|patternProperties") && next.hasNext()) {
                field.append(field.isEmpty() ? "" : ".")
                        .append(next.next().replace("~1", "/").replace("~0", "~"));
                subject = "It";
            } else if (step.equals("items")) {
                field.append("[]");
                subject = "It";
            } else if (!step.matches("\\d+|allOf")) {
                subject = step;
            }
        }
        return (field.isEmpty() ? "" : field + ": ") + subject;
    }
}
