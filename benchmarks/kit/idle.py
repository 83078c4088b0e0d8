"""Measures idle brokers in the same windows, in percent of one core.

  idle.py PREFIX WORKLOAD ROUNDS WARM_UP_LIMIT_S NAME=BOOTSTRAP=PIDS...
"""
import sys
import time

import cpu

WINDOW_S = 5


def window(brokers):
    before = {name: cpu.usage(pids) for name, pids in brokers.items()}
    time.sleep(WINDOW_S)
    return {name: cpu.usage(pids).since(before[name]) for name, pids in brokers.items()}


def main(prefix, workload, rounds, limit_s, *targets):
    brokers = {name: [int(pid) for pid in pids.split(",")] for name, _, pids in (one.split("=") for one in targets)}
    deadline = time.monotonic() + int(limit_s)
    quiet_windows = dict.fromkeys(brokers, 0)
    while min(quiet_windows.values()) < 2 and time.monotonic() < deadline:
        for name, used in window(brokers).items():
            quiet_windows[name] = quiet_windows[name] + 1 if used.is_warm() else 0
    for name, count in quiet_windows.items():
        cpu.write_rows(prefix, name, workload, 0, warmed_up=count >= 2)
    for round_number in range(1, int(rounds) + 1):
        for name, used in window(brokers).items():
            cpu.write_rows(prefix, name, workload, round_number,
                           idle_cpu_pct=100 * used.total / used.wall,
                           without_jit_pct=100 * max(0, used.total - used.compiler) / used.wall)


if __name__ == "__main__":
    main(*sys.argv[1:])
