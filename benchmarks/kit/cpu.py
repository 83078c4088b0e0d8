"""Reads the CPU clocks of running JVMs, and writes raw rows."""
import collections
import os
import pathlib
import sys
import time

TICKS_PER_S = os.sysconf("SC_CLK_TCK")
MAX_COMPILER_SHARE = 0.1


class Usage(collections.namedtuple("Usage", "wall total compiler")):
    """Seconds of wall time, of CPU, and of the CPU that went to JIT compilation."""

    def since(self, start):
        return Usage(*(max(0, now - then) for now, then in zip(self, start)))

    def is_warm(self):
        return self.compiler <= MAX_COMPILER_SHARE * self.total


def usage(pids):
    try:
        return Usage(time.monotonic(), sum(map(process_seconds, pids)), sum(map(compiler_seconds, pids)))
    except OSError:
        sys.exit(f"one of the processes {pids} has exited; see its console.log")


def process_seconds(pid):
    # The clock id of clock_getcpuclockid(3). The ticks of /proc are too coarse for an idle broker.
    return time.clock_gettime(~pid << 3 | 2)


def compiler_seconds(pid):
    ticks = 0
    for thread in pathlib.Path(f"/proc/{pid}/task").iterdir():
        try:
            name, _, fields = (thread / "stat").read_text().rpartition(") ")
        except OSError:  # The thread has ended.
            continue
        if " CompilerThre" in name:
            ticks += sum(map(int, fields.split()[11:13]))
    return ticks / TICKS_PER_S


def write_rows(prefix, product, workload, round_number, **metrics):
    with open(f"{prefix}-{product}.raw.tsv", "a") as rows:
        for metric, value in metrics.items():
            for stream in rows, sys.stderr:
                print(product, workload, round_number, metric, f"{value:.4f}", sep="\t", file=stream)
