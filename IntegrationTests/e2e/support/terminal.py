"""Runs the commands on a terminal, and follows `tail`."""

import contextlib
import fcntl
import os
import pty
import re
import struct
import subprocess
import termios
import threading


def open_terminal(width):
    ours, theirs = pty.openpty()
    fcntl.ioctl(theirs, termios.TIOCSWINSZ, struct.pack("HHHH", 24, width, 0, 0))
    return ours, theirs


def on_terminal(command, width):
    ours, theirs = open_terminal(width)
    output = b""
    with subprocess.Popen(command, stdout=theirs, stderr=theirs), contextlib.suppress(OSError):
        os.close(theirs)
        while chunk := os.read(ours, 65536):
            output += chunk
    os.close(ours)
    return re.sub(r"\x1b\[\d+m", "", output.decode()).splitlines()


@contextlib.contextmanager
def tail(program, url, *options):
    command = [program, "tail", "--json", "--url", url, *options]
    with subprocess.Popen(command, stdout=subprocess.PIPE, stderr=subprocess.PIPE, text=True) as process:
        deadline = threading.Timer(60, process.kill)
        deadline.start()
        try:
            assert "Following" in process.stderr.readline()
            yield process
        finally:
            deadline.cancel()
            process.kill()
