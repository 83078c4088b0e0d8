package io.ottla.server.cli;

import io.ottla.actors.controller.BalanceStatus;
import org.jspecify.annotations.Nullable;

/** Shows how far the balancer has come: as a bar on a terminal, else as a line for each tenth. */
final class BalanceProgress {
    private static final int WIDTH = 30;
    private static final int STEPS_IN_LOGS = 10;

    private final Console console;
    private int moves;
    private long bytes;
    private long shownStep = -1;
    private String shownPause = "";
    private int lineLength;

    BalanceProgress(Console console) {
        this.console = console;
    }

    /** Shows the status; a plan may grow on the way. */
    void show(BalanceStatus status) {
        int left = BalanceTables.left(status);
        moves = Math.max(moves, left);
        bytes = Math.max(bytes, status.bytesRemaining());
        showPause(status.paused());
        if (moves == 0) {
            return;
        }
        double byMoves = 1 - (double) left / moves;
        double done = bytes == 0 ? byMoves : (byMoves + 1 - (double) status.bytesRemaining() / bytes) / 2;
        int filled = (int) (done * WIDTH);
        String line = "[" + "#".repeat(filled) + ".".repeat(WIDTH - filled) + "] " + (moves - left) + " of "
                + Words.count(moves, "move") + ", " + BalanceTables.amount(status);
        long step = (long) (done * STEPS_IN_LOGS);
        if (console.errIsTerminal()) {
            console.err().print("\r" + line + " ".repeat(Math.max(0, lineLength - line.length())));
            lineLength = line.length();
        } else if (step != shownStep) {
            console.err().println(line);
        }
        shownStep = step;
    }

    private void showPause(BalanceStatus.@Nullable Pause pause) {
        if (pause != null && !pause.reason().equals(shownPause)) {
            end();
            console.err().println("paused: " + pause.message());
        }
        shownPause = pause == null ? "" : pause.reason();
    }

    /** Ends the bar's line. */
    void end() {
        if (lineLength > 0) {
            console.err().println();
            lineLength = 0;
        }
    }
}
