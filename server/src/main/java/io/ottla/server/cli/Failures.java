package io.ottla.server.cli;

import io.ottla.admin.InvalidChoiceException;
import io.ottla.server.cli.command.FailureMessages;
import io.ottla.server.cli.command.OttlaCommand;
import io.ottla.server.cli.command.UsageError;
import io.ottla.server.lifecycle.StartFailure;
import java.io.PrintWriter;
import picocli.CommandLine;
import picocli.CommandLine.IExecutionExceptionHandler;
import picocli.CommandLine.ParseResult;

/** Prints a command's failure on one line, and its stack trace with {@code --verbose}. */
final class Failures implements IExecutionExceptionHandler {
    private final OttlaCommand ottla;

    Failures(OttlaCommand ottla) {
        this.ottla = ottla;
    }

    @Override
    public int handleExecutionException(Exception failure, CommandLine command, ParseResult parsed) {
        PrintWriter err = command.getErr();
        if (isUsage(failure)) {
            UsageErrors.print(command, FailureMessages.of(failure));
        } else {
            err.println("ottla: " + FailureMessages.of(failure));
        }
        if (ottla.verbose()) {
            failure.printStackTrace(err);
        }
        err.flush();
        return exitCode(failure);
    }

    private static int exitCode(Exception failure) {
        if (failure instanceof StartFailure startFailure) {
            return startFailure.exitCode();
        }
        return isUsage(failure) ? CommandLine.ExitCode.USAGE : CommandLine.ExitCode.SOFTWARE;
    }

    private static boolean isUsage(Exception failure) {
        return failure instanceof UsageError || failure instanceof InvalidChoiceException;
    }
}
