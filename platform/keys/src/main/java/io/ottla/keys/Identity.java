package io.ottla.keys;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.net.URLDecoder;
import java.net.URLEncoder;
import java.util.Arrays;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Who has logged in, and in which groups. The HTTP port passes it on as {@link #text}, so clients, forwarded calls and stored
 * owners have the caller's groups too.
 *
 * <pre>
 * User:alice                   no groups
 * Groups:dev,ops User:alice    the names are sorted and URL-encoded
 * Groups:? User:alice          the groups are unknown
 * </pre>
 *
 * The groups come first, so no user's name can add one.
 *
 * @param principal such as {@code User:alice}
 * @param groups their names; absent if they are unknown, so that the user may be in any group
 */
public record Identity(String principal, Optional<Set<String>> groups) {
    /** The groups of a login that has none, such as one by password. */
    public static final Optional<Set<String>> NO_GROUPS = Optional.of(Set.of());

    private static final String USER = "User:";
    private static final String GROUPS = "Groups:";
    private static final String UNKNOWN = "?";

    /** Copies the groups. */
    public Identity {
        groups = groups.map(Set::copyOf);
    }

    /** A user in no group. */
    public static Identity ofUser(String name) {
        return ofUser(name, NO_GROUPS);
    }

    /** A user in these groups. */
    public static Identity ofUser(String name, Optional<Set<String>> groups) {
        return new Identity(USER + name, groups);
    }

    /** Reads a {@link #text}. */
    public static Identity parse(String text) {
        return text.startsWith(GROUPS)
                ? new Identity(principalOf(text), parseGroups(text.substring(GROUPS.length(), text.indexOf(' '))))
                : new Identity(text, NO_GROUPS);
    }

    /** The principal in a {@link #text}: for messages, logs and a user's share of something. */
    public static String principalOf(String text) {
        return text.startsWith(GROUPS) ? text.substring(text.indexOf(' ') + 1) : text;
    }

    /** The principal without its type. */
    public String name() {
        return principal.substring(principal.indexOf(':') + 1);
    }

    /** Whether it is more than its principal. */
    private boolean carriesGroups() {
        return !groups.equals(NO_GROUPS);
    }

    /** The form that {@link #parse} reads. Equal identities have equal texts. */
    public String text() {
        return carriesGroups() ? GROUPS + groupsText(groups) + " " + principal : principal;
    }

    /** The groups as they stand in a {@link #text}. */
    public static String groupsText(Optional<Set<String>> groups) {
        return groups.map(names -> names.stream()
                        .sorted()
                        .map(name -> URLEncoder.encode(name, UTF_8))
                        .collect(Collectors.joining(",")))
                .orElse(UNKNOWN);
    }

    /** Reads a {@link #groupsText} that is not empty. */
    public static Optional<Set<String>> parseGroups(String text) {
        return text.equals(UNKNOWN)
                ? Optional.empty()
                : Optional.of(Arrays.stream(text.split(","))
                        .map(name -> URLDecoder.decode(name, UTF_8))
                        .collect(Collectors.toUnmodifiableSet()));
    }
}
