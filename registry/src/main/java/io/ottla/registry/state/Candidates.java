package io.ottla.registry.state;

import com.fasterxml.jackson.databind.JsonNode;
import io.ottla.schemas.InvalidSchema;
import io.ottla.schemas.ParsedSchema;
import io.ottla.schemas.Reference;
import io.ottla.schemas.TagChange;
import java.util.List;

/** Parses, completes and validates the schemas that clients send. */
final class Candidates {
    private final SchemaReader reader;

    Candidates(SchemaReader reader) {
        this.reader = reader;
    }

    /** Parses a schema leniently and adds nothing to it. */
    Candidate asSent(RegistryImage image, SubjectName subject, SchemaContent sent, boolean normalize) {
        if (sent.text().isBlank()) {
            throw Refused.invalidSchema("the text is empty");
        }
        List<Reference> references = sent.references().stream()
                .map(reference -> new Reference(
                        reference.name(),
                        reference.subject(),
                        image.target(subject.context(), reference).version()))
                .toList();
        SchemaContent content =
                new SchemaContent(sent.type(), sent.text(), references, sent.metadata(), sent.ruleSet());
        ParsedSchema parsed = reader.read(image, subject.context(), content, false);
        if (normalize || image.config(subject).flag("normalize")) {
            SchemaContent normalized = content.withText(parsed.normalizedText());
            return new Candidate(normalized, reader.read(image, subject.context(), normalized, false), true);
        }
        return new Candidate(content.withText(parsed.canonicalText()), parsed, false);
    }

    /** Parses a schema leniently. Missing text, metadata and rules come from the latest version and the configuration. */
    Candidate complete(
            RegistryImage image, SubjectName subject, SchemaContent sent, boolean normalize, TagChange tags) {
        SchemaContent latest = image.latest(subject).map(SchemaVersion::content).orElse(sent);
        Config config = image.config(subject);
        JsonNode metadata = sent.metadata() == null ? latest.metadata() : sent.metadata();
        JsonNode ruleSet = sent.ruleSet() == null ? latest.ruleSet() : sent.ruleSet();
        SchemaContent completed = (sent.text().isBlank() ? latest : sent)
                .withContract(
                        Metadata.merged(
                                config.document("defaultMetadata"), metadata, config.document("overrideMetadata")),
                        RuleSets.merged(
                                config.document("defaultRuleSet"), ruleSet, config.document("overrideRuleSet")));
        Candidate candidate = asSent(image, subject, completed, normalize);
        return tags.isEmpty() ? candidate : asSent(image, subject, retagged(candidate, tags), normalize);
    }

    /** Applies the checks that only a new schema must pass. Fails with 42201. */
    void validateNew(RegistryImage image, SubjectName subject, Candidate candidate) {
        Config config = image.config(subject);
        if (config.validatesNewSchemas()) {
            reader.readNew(image, subject, candidate.content());
        }
        if (config.flag("validateFields")) {
            for (String field : candidate.parsed().topLevelFields()) {
                if (field.startsWith("$$")) {
                    throw Refused.invalidSchema("field '" + field + "' starts with $$, which validateFields forbids");
                }
            }
        }
    }

    private static SchemaContent retagged(Candidate candidate, TagChange tags) {
        try {
            return candidate.content().withText(candidate.parsed().retagged(tags));
        } catch (InvalidSchema noSuchPlace) {
            throw Refused.invalidSchema(String.valueOf(noSuchPlace.getMessage()));
        }
    }
}
