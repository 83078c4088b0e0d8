package io.ottla.mirror.link.admin;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.net.URLDecoder;
import java.net.URLEncoder;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/** What a keeper must remember across the death of its node. Each note is one hidden setting of the link. */
public enum Notes {
    /** By topic: a promote that is requested or cancelled. */
    PROMOTE,
    /** The topics that have failed over. The link does not create them again after they are deleted. */
    FAILED_OVER,
    /** The ACLs that the link created, each with the id of the cluster that it was first created in. */
    ACL,
    /** The topics whose promote does not wait for groups that have members here. */
    SKIP_GROUPS,
    /** By topic: when its promote is cancelled. Topics with the same time become writable together. */
    DEADLINE,
    /** By topic: what its source becomes after the promote; see {@code Swap}. */
    SWAP,
    /** By promoted topic: whether its source was made read-only. */
    SOURCE_FROZEN,
    /** By partition of a promoted topic: the source's offset up to which an operator has given its records up. */
    ACCEPTED,
    /** By partition of a promoted topic: the source's offset before which nothing is missing here. */
    COMPARED,
    /** It has an entry once all topics have left the link. The link then mirrors no new ones. */
    SEARCH_ENDED,
    /** The reversed topics that do not delete with their source; see {@code History}. Brokers read it too. */
    HISTORY,
    /** It has an entry once the link has begun its mirrors at the end. Later ones are copied whole. */
    BEGUN,
    /** By subject: since when it has stood still, and why. */
    STALL,
    /** By subject: what works as set, but may not be meant. */
    WARNING,
    /** By subject: why the last round could not finish. */
    PROBLEM;

    public static final String PREFIX = "keeper.";
    private static final int NOTES_PER_CALL = 20;

    public Map<String, String> read(Link link) {
        Map<String, String> notes = new TreeMap<>();
        String prefix = prefix();
        link.values().forEach((key, value) -> {
            String[] parts = value.split("=", 2);
            if (key.startsWith(prefix) && parts.length == 2) {
                notes.put(URLDecoder.decode(parts[0], UTF_8), URLDecoder.decode(parts[1], UTF_8));
            }
        });
        return notes;
    }

    public void put(LinkAdmin target, String link, Collection<String> subjects, UnaryOperator<String> text) {
        for (List<String> batch : LinkAdmin.batches(subjects, NOTES_PER_CALL)) {
            Map<String, String> values = new HashMap<>();
            batch.forEach(subject -> values.put(key(subject), value(subject, text.apply(subject))));
            target.changeLink(link, LinkAction.UPDATE, values, List.of(), false);
        }
    }

    public void remove(LinkAdmin target, String link, Collection<String> subjects) {
        for (List<String> batch : LinkAdmin.batches(subjects, NOTES_PER_CALL)) {
            target.changeLink(
                    link,
                    LinkAction.UPDATE,
                    Map.of(),
                    batch.stream().map(this::key).toList(),
                    false);
        }
    }

    /** Makes these the notes of their kind. Only changes are written. */
    public void replace(LinkAdmin target, Link link, Map<String, String> wanted) {
        Map<String, String> stored = read(link);
        remove(
                target,
                link.name(),
                stored.keySet().stream()
                        .filter(subject -> !wanted.containsKey(subject))
                        .toList());
        put(
                target,
                link.name(),
                wanted.keySet().stream()
                        .filter(subject -> !Objects.equals(wanted.get(subject), stored.get(subject)))
                        .toList(),
                subject -> wanted.getOrDefault(subject, ""));
    }

    /** Removes the notes that the link has about these subjects. */
    public void forget(LinkAdmin target, Link link, Predicate<String> subjects) {
        remove(
                target,
                link.name(),
                read(link).keySet().stream().filter(subjects).toList());
    }

    /** The arguments with which the controller fails a topic over only while this note has this text. */
    public Map<String, String> condition(String subject, String text) {
        return Map.of("if.setting", key(subject), "if.value", value(subject, text));
    }

    private static String value(String subject, String text) {
        return URLEncoder.encode(subject, UTF_8) + "=" + URLEncoder.encode(text, UTF_8);
    }

    private String key(String subject) {
        return prefix() + UUID.nameUUIDFromBytes(subject.getBytes(UTF_8));
    }

    private String prefix() {
        return PREFIX + name().toLowerCase(Locale.ROOT) + ".";
    }
}
