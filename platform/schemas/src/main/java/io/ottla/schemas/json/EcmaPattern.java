package io.ottla.schemas.json;

import com.sun.management.ThreadMXBean;
import io.ottla.schemas.CountedPattern;
import io.ottla.schemas.Steps;
import io.ottla.schemas.UnfitData;
import java.lang.management.ManagementFactory;
import java.lang.ref.SoftReference;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import org.mozilla.javascript.Context;
import org.mozilla.javascript.ContextFactory;
import org.mozilla.javascript.EcmaError;
import org.mozilla.javascript.EvaluatorException;
import org.mozilla.javascript.ScriptRuntime;
import org.mozilla.javascript.Scriptable;
import org.mozilla.javascript.ScriptableObject;
import org.mozilla.javascript.regexp.RegExpImpl;

/**
 * A regular expression of ECMA-262, matched by Rhino's engine within bounds on steps and memory (safety rule X1). No script runs.
 * Thread-safe.
 *
 * <p>The engine counts its instructions, but one instruction can walk the whole text. It keeps a way back for each character that it
 * takes there, so the memory that a match allocates counts as steps too.
 */
final class EcmaPattern {
    private static final ContextFactory ENGINE = new ContextFactory();
    private static final ThreadMXBean THREADS = ManagementFactory.getPlatformMXBean(ThreadMXBean.class);
    private static final Scriptable GLOBALS =
            ENGINE.call(context -> withRegExp(context).initSafeStandardObjects(null, true));
    private static final Pattern BACK_REFERENCE = Pattern.compile("\\\\[1-9k]");

    /** What the engine counts for one instruction. */
    private static final int INSTRUCTION = 5;
    /** What it keeps for each character that a repetition has taken. */
    private static final int BYTES_PER_CHAR = 96;

    private static final int BYTES_PER_STEP = 4;
    /** An instruction compares so many characters of a literal or a back reference in one step. */
    private static final int CHARS_PER_STEP = 128;
    /** The engine reports before its instructions can have walked so many characters. */
    private static final int CHARS_PER_REPORT = 20_000;

    private static final long SMALL_MATCH_BYTES = 4 << 20;

    /** A process runs one large match at a time. */
    private static final Object LARGE_MATCH = new Object();

    private final String source;
    private final String flags;
    private final boolean refersBack;
    /** One instruction may repeat an empty group so often. */
    private final long repetitions;
    /** A compiled class of characters takes up to 8 KiB, which no cache of schemas counts. */
    private volatile SoftReference<Scriptable> compiled;

    /** Throws {@link PatternSyntaxException}. {@code unicode} is the flag {@code u}. */
    EcmaPattern(String source, boolean unicode) {
        this.source = source;
        flags = unicode ? "u" : "";
        refersBack = BACK_REFERENCE.matcher(source).find();
        repetitions = CountedPattern.mostRepetitions(source);
        try {
            compiled = new SoftReference<>(ENGINE.call(this::compile));
        } catch (EcmaError | EvaluatorException invalid) {
            throw new PatternSyntaxException(invalid.details().replaceFirst("^SyntaxError: ", ""), source, -1);
        }
    }

    /** Rhino would look for the engine through the thread's class loader, which in Connect is a plugin's. */
    private static Context withRegExp(Context context) {
        ScriptRuntime.setRegExpProxy(context, new RegExpImpl());
        return context;
    }

    private Scriptable compile(Context context) {
        return withRegExp(context).newObject(GLOBALS, "RegExp", new Object[] {source, flags});
    }

    /** Whether a part of the text matches. Throws {@link UnfitData} beyond a bound. */
    boolean isIn(String text, Steps steps) {
        steps.take(repetitions + (long) text.length() * (1 + 4 * source.length() / CHARS_PER_STEP));
        try {
            return new Match(text, steps, SMALL_MATCH_BYTES).run();
        } catch (TooLarge forNow) {
            // A brief check ends here, so that it never waits for the lock.
            steps.take(Math.max(SMALL_MATCH_BYTES, (long) BYTES_PER_CHAR * text.length()) / BYTES_PER_STEP);
        }
        synchronized (LARGE_MATCH) {
            return new Match(text, steps, steps.matchBytes()).run();
        }
    }

    private static final class TooLarge extends UnfitData {
        private static final long serialVersionUID = 1L;

        TooLarge(long mostBytes) {
            super("a pattern takes more than " + (mostBytes >> 20)
                    + " MiB for a string; simplify it, or raise the heap (OTTLA_HEAP_OPTS)");
        }
    }

    private final class Match extends Context {
        private final String text;
        private final Steps steps;
        private final long mostBytes;
        private final long bytesBefore = THREADS.getCurrentThreadAllocatedBytes();
        private long countedBytes;

        Match(String text, Steps steps, long mostBytes) {
            super(ENGINE);
            this.text = text;
            this.steps = steps;
            this.mostBytes = mostBytes;
            setInstructionObserverThreshold(
                    1 + (int) (INSTRUCTION * CHARS_PER_REPORT / (text.length() + repetitions + 100)));
        }

        boolean run() {
            requireRoom((long) BYTES_PER_CHAR * text.length());
            try (Context context = ENGINE.enterContext(withRegExp(this))) {
                Scriptable pattern = compiled.get();
                if (pattern == null) {
                    pattern = compile(context);
                    compiled = new SoftReference<>(pattern);
                }
                return Context.toBoolean(ScriptableObject.callMethod(context, pattern, "test", new Object[] {text}));
            }
        }

        @Override
        protected void observeInstructionCount(int count) {
            long bytes = THREADS.getCurrentThreadAllocatedBytes() - bytesBefore;
            long compared = source.length() + repetitions * CHARS_PER_STEP / 4 + (refersBack ? text.length() : 0);
            steps.take(count
                    + count * compared / (INSTRUCTION * CHARS_PER_STEP)
                    + (bytes - countedBytes) / BYTES_PER_STEP);
            countedBytes = bytes;
            requireRoom(bytes);
        }

        private void requireRoom(long bytes) {
            if (bytes > mostBytes) {
                throw new TooLarge(mostBytes);
            }
        }
    }
}
