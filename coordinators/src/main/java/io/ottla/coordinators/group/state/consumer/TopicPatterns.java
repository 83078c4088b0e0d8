package io.ottla.coordinators.group.state.consumer;

import com.google.re2j.Pattern;
import com.google.re2j.PatternSyntaxException;
import io.ottla.text.RegexSize;
import java.util.Collection;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Predicate;

/** Topic patterns in RE2 syntax. For any pattern, the matching time is bounded by the length of the name. */
final class TopicPatterns {
    private TopicPatterns() {}

    /** What is wrong with a pattern, in words. */
    static Optional<String> fault(String pattern) {
        try {
            Optional<String> tooLarge = RegexSize.fault(pattern);
            if (tooLarge.isEmpty()) {
                Pattern.compile(pattern);
            }
            return tooLarge;
        } catch (PatternSyntaxException wrong) {
            return Optional.of(wrong.getDescription());
        }
    }

    /** The names that a pattern matches as a whole and that may be seen; none for a pattern that is wrong. */
    static SortedSet<String> matching(String pattern, Collection<String> names, Predicate<String> maySee) {
        TreeSet<String> matching = new TreeSet<>();
        if (fault(pattern).isEmpty()) {
            Pattern compiled = Pattern.compile(pattern);
            names.stream().filter(compiled::matches).filter(maySee).forEach(matching::add);
        }
        return matching;
    }
}
