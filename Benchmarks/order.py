"""Writes order.txt: the functions that a server runs at its start, then those of an ordinary test.

    make order

Linux maps a program's file in pieces of 64 KiB or more, so a few functions strewn over all of it make most of it resident.
`make build` has the linker put these side by side. A name that is gone is passed over and a new function lies with the
rest: a list that has aged costs memory and nothing else, and `make bench` says when.
"""

import pathlib
import re
import tempfile

from run import BUILD, Client, Server, ordinary_test


def functions(use) -> set[str]:
    """Those that run in a server from its start to its end, if `use` is what happens to it."""
    with tempfile.NamedTemporaryFile("r") as trace:
        tracer = ["valgrind", "--tool=callgrind", "--demangle=no", "--compress-strings=no", "--show-below-main=yes"]
        program = [str(BUILD / "scheduler0-mock"), "serve", "--port", "0"]
        with Server(*tracer, f"--callgrind-out-file={trace.name}", *program) as server:
            use(Client(server.url))
        return set(re.findall(r"^fn=(?!0x)([^\s']+)", trace.read(), re.MULTILINE))


def main():
    start = functions(lambda client: [client.send("GET", path) for path in ("/api/v1/healthcheck", "/__admin/health")])
    test = functions(lambda client: ordinary_test(client, "/worlds/a")) - start
    if not start:
        raise SystemExit("the program has no names of functions: use `make order`")
    lines = ["# Written by `make order`.", "# The start", *sorted(start), "# An ordinary test", *sorted(test)]
    pathlib.Path(__file__).with_suffix(".txt").write_text("\n".join(lines) + "\n")
    print(f"{len(start)} functions at the start, {len(test)} more in a test")


if __name__ == "__main__":
    main()
