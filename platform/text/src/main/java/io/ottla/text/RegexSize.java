package io.ottla.text;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Bounds a user's pattern before RE2 compiles it (safety rule X1). RE2 writes each repetition out, and its matcher recurses once for
 * each choice, so a pattern of 100 characters can exhaust the heap or the stack. Wrong syntax is left to RE2.
 */
public final class RegexSize {
    private static final int MAX_STEPS = 100_000;
    private static final int MAX_CHOICES = 2_000;
    private static final int MAX_DEPTH = 200;
    private static final Pattern REPETITION = Pattern.compile("\\{(\\d{1,4})(,(\\d{1,4})?)?}");

    /** Flags and an empty quotation. A repetition behind them repeats what stands before them. */
    private static final Pattern NOTHING = Pattern.compile("\\(\\?[a-zA-Z-]*\\)|\\\\Q\\\\E");

    private RegexSize() {}

    /**
     * What a part of a pattern holds once its repetitions are written out.
     *
     * @param choices those other than a bar between alternatives
     * @param inARow the most of them on one way through it
     * @param bars these count on every way, because RE2 joins nested alternatives into one chain
     */
    private record Size(long steps, long choices, long inARow, long bars) {
        static final Size NONE = new Size(0, 0, 0, 0);
        static final Size STEP = new Size(1, 0, 0, 0);
        static final Size CHOICE = new Size(1, 1, 1, 0);
        static final Size BAR = new Size(1, 0, 0, 1);

        Size plus(Size other) {
            return new Size(steps + other.steps, choices + other.choices, inARow + other.inARow, bars + other.bars);
        }

        Size or(Size other) {
            return new Size(
                    steps + other.steps, choices + other.choices, Math.max(inARow, other.inARow), bars + other.bars);
        }

        /** In a loop, one alternative leads on to another. */
        Size looped() {
            return new Size(steps, choices, choices, bars);
        }

        Size repeated(int least, int most) {
            int copies = Math.max(1, Math.max(least, most));
            int optional = Math.max(0, most - least);
            return new Size(steps * copies, choices * copies + optional, inARow * copies + optional, bars * copies);
        }
    }

    /** A group so far: its finished alternatives, and the start of the present one. */
    private record Open(Size finished, Size present) {
        Size size() {
            return finished.or(present).plus(Size.CHOICE);
        }
    }

    /** Why the pattern is too large; empty if it is not. */
    public static Optional<String> fault(String pattern) {
        Deque<Open> outer = new ArrayDeque<>();
        Matcher repetition = REPETITION.matcher(pattern);
        Matcher nothing = NOTHING.matcher(pattern);
        Size finished = Size.NONE;
        Size before = Size.NONE;
        Size last = Size.NONE;
        for (int at = 0; at < pattern.length(); ) {
            char next = pattern.charAt(at);
            int end = at + 1;
            if (next == '{' && repetition.region(at, pattern.length()).lookingAt()) {
                int least = Integer.parseInt(repetition.group(1));
                String most = repetition.group(2) == null ? repetition.group(1) : repetition.group(3);
                last = most == null
                        ? last.looped().repeated(least, least + 1)
                        : last.repeated(least, Integer.parseInt(most));
                end = repetition.end();
            } else if ("?*+".indexOf(next) >= 0) {
                last = (next == '?' ? last : last.looped()).plus(Size.CHOICE);
            } else if (nothing.region(at, pattern.length()).lookingAt()) {
                end = nothing.end();
            } else if (next == '(') {
                outer.push(new Open(finished, before.plus(last)));
                finished = before = last = Size.NONE;
            } else if (next == '|') {
                finished = finished.or(before.plus(last)).plus(Size.BAR);
                before = last = Size.NONE;
            } else if (next == ')' && !outer.isEmpty()) {
                last = new Open(finished, before.plus(last)).size();
                Open around = outer.pop();
                finished = around.finished();
                before = around.present();
            } else {
                end = endOfAtom(pattern, at);
                before = before.plus(last);
                last = size(pattern, at, end);
            }
            Size all = outer.stream().map(Open::size).reduce(finished.or(before.plus(last)), Size::plus);
            if (all.steps() > MAX_STEPS || all.inARow() + all.bars() > MAX_CHOICES || outer.size() > MAX_DEPTH) {
                return Optional.of("it is too large: with its repetitions written out it may have " + MAX_STEPS
                        + " characters, " + MAX_CHOICES + " choices and groups in a row, and " + MAX_DEPTH + " levels");
            }
            at = end;
        }
        return Optional.empty();
    }

    /** What matches no character makes the matcher recurse, as a choice does. */
    private static Size size(String pattern, int at, int end) {
        if (pattern.startsWith("\\Q", at)) {
            return new Size(end - at, 0, 0, 0);
        }
        boolean isEmpty = pattern.charAt(at) == '\\'
                ? "AzbB".indexOf(pattern.charAt(end - 1)) >= 0
                : "^$".indexOf(pattern.charAt(at)) >= 0;
        return isEmpty ? Size.CHOICE : Size.STEP;
    }

    private static int endOfAtom(String pattern, int at) {
        if (pattern.startsWith("\\Q", at)) {
            int end = pattern.indexOf("\\E", at);
            return end < 0 ? pattern.length() : end + 2;
        }
        int end = at + 1;
        if (pattern.charAt(at) == '\\') {
            end++;
        } else if (pattern.charAt(at) == '[') {
            end = endOfClass(pattern, pattern.startsWith("[^", at) ? at + 2 : at + 1);
        }
        return Math.min(end, pattern.length());
    }

    /** The first character of a class never ends it. */
    private static int endOfClass(String pattern, int first) {
        int at = first;
        while (at < pattern.length() && (at == first || pattern.charAt(at) != ']')) {
            int named = pattern.startsWith("[:", at) ? pattern.indexOf(":]", at) : -1;
            at = named >= 0 ? named + 2 : at + (pattern.charAt(at) == '\\' ? 2 : 1);
        }
        return at + 1;
    }
}
