package io.ottla.server.cli.options;

import io.ottla.admin.InvalidChoiceException;
import io.ottla.admin.Units;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** Reads how long a command waits: seconds, or a time with a unit. */
public final class Seconds implements ITypeConverter<Long> {
    /** The sentence for an option's description. */
    public static final String HELP = " A unit may follow, as in 10m.";

    /** 68 years. A much longer wait would overflow a deadline in nanoseconds. */
    private static final long MAX_SECONDS = Integer.MAX_VALUE;

    @Override
    public Long convert(String text) {
        try {
            return Math.min(Units.seconds("a wait in seconds", text), MAX_SECONDS);
        } catch (InvalidChoiceException e) {
            throw new TypeConversionException(e.getMessage());
        }
    }
}
