package io.ottla.actors.controller.state.balance;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A log directory of a broker, written as {@code BROKER:PATH}. */
public record DirectoryName(int broker, String path) {
    private static final Pattern FORM = Pattern.compile("(\\d{1,9}):(.+)", Pattern.DOTALL);

    /** The directory that this text names; empty if it has another form. */
    public static Optional<DirectoryName> parse(String text) {
        Matcher parts = FORM.matcher(text);
        return parts.matches()
                ? Optional.of(new DirectoryName(Integer.parseInt(parts.group(1)), parts.group(2)))
                : Optional.empty();
    }

    @Override
    public String toString() {
        return broker + ":" + path;
    }
}
