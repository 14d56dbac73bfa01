"""Lists the names that users' programs can depend on, given a checkout with a debug build."""

import json
import re
import subprocess
import sys
import tempfile
from pathlib import Path

# MockCore is not a product, but MockServer's API contains these types.
EXPOSED_CORE = r"MockCore (WorldOptions|APILevel|Profile|Quirk|ControlError|Difference|Differences\.Entry)\b"
KEPT_PROTOCOLS = r"\.(Sendable|Equatable|Hashable|Comparable|Encodable|Decodable|Error|CaseIterable)$"
PYTHON_LISTER = """
import inspect, scheduler0_mock, scheduler0_mock.rows as rows
values = {name: getattr(scheduler0_mock, name) for name in scheduler0_mock.__all__}
values |= {f"rows.{name}": value for name, value in vars(rows).items()
           if inspect.isclass(value) and value.__module__.startswith("scheduler0_mock") and name[0] != "_"}
for name, value in values.items():
    print(name)
    for base in getattr(value, "__mro__", ()):
        if not base.__module__.startswith("scheduler0_mock"):
            continue
        for field, member in {**inspect.get_annotations(base), **vars(base)}.items():
            if field.startswith("_") and (field != "__init__" or name.startswith("rows.")):
                continue
            print(f"{name}.{field}")
            if inspect.isfunction(member):
                for index, each in list(enumerate(inspect.signature(member).parameters.values()))[1:]:
                    if each.kind in (each.POSITIONAL_OR_KEYWORD, each.KEYWORD_ONLY):
                        print(f"{name}.{field}({each.name}=)")
                    if each.kind == each.POSITIONAL_OR_KEYWORD:
                        print(f"{name}.{field}({each.name} at {index})")
"""


def output(*command, **options):
    return subprocess.run(command, check=True, stdout=subprocess.PIPE, text=True, **options).stdout


def flags(checkout):
    def walk(command, parents):
        path = [*parents, command["commandName"]]
        yield " ".join(path)
        for argument in command.get("arguments", []):
            for name in argument.get("names", []):
                flag = ("--" if name["kind"] == "long" else "-") + name["name"]
                yield " ".join([*path, flag])
                yield from (" ".join([*path, flag, value]) for value in argument.get("allValues", []))
        for each in command.get("subcommands", []):
            yield from walk(each, path)

    help_tree = output(checkout / ".build/debug/scheduler0-mock", "--experimental-dump-help")
    return set(walk(json.loads(help_tree)["command"], []))


def routes(checkout):
    documents = {
        "/api/v1": "openapi.json",
        "/__admin": "Sources/**/control.json",
        "/scheduler": "Sources/**/flask-apscheduler.json",
    }
    return {
        f"{method.upper()} {prefix}{path.removeprefix(prefix)}"
        for prefix, pattern in documents.items()
        for file in checkout.glob(pattern)
        for path, item in json.loads(file.read_text())["paths"].items()
        for method in item.keys() & {"get", "put", "post", "patch", "delete"}
    }


def python(checkout):
    if not (checkout / "python").exists():
        return set()
    with tempfile.TemporaryDirectory() as empty:
        options = {"cwd": empty, "env": {"PYTHONPATH": str(checkout / "python"), "PYTHONDONTWRITEBYTECODE": "1"}}
        pytest = [sys.executable, "-m", "pytest", "-p", "scheduler0_mock.pytest_plugin"]
        usage = output(*pytest, "--help", **options) + output(*pytest, "--fixtures", **options)
        marker = re.search(r"mark\.scheduler0_mock\((.*)", output(*pytest, "--markers", **options))[1]
        return {
            *output(sys.executable, "-c", PYTHON_LISTER, **options).splitlines(),
            *(f"pytest {name}" for name in re.findall(r"^ {0,2}(-*scheduler0[-_]mock[-\w]*)", usage, re.MULTILINE)),
            *(f"pytest marker {name}" for name in re.findall(r"(\w+)=", marker)),
        }


def swift_import_flags(checkout):
    """What a Swift tool needs to import the modules of the debug build."""
    build = checkout / ".build"
    maps = [
        *(path for path in build.glob("debug/*.build/module.modulemap") if "-Swift.h" not in path.read_text()),
        *build.glob("checkouts/*/Sources/**/module.modulemap"),
        *checkout.glob("Sources/*/module.modulemap"),
    ]
    flags = ["-I", build / "debug/Modules"]
    for path in maps:
        flags += ["-Xcc", f"-fmodule-map-file={path}", "-Xcc", f"-I{path.parent}"]
    return flags


def swift(checkout):
    """The public declarations and conformances of the library products."""
    target = json.loads(output("swiftc", "-print-target-info"))["target"]["triple"]
    command = ["swift-symbolgraph-extract", "-target", target, *swift_import_flags(checkout)]
    if sys.platform == "darwin":
        command = ["xcrun", *command, "-sdk", output("xcrun", "--show-sdk-path").strip()]
    names = set()
    with tempfile.TemporaryDirectory() as folder:
        products = re.findall(r"\.library\(.*?targets: \[(.*?)\]", (checkout / "Package.swift").read_text(), re.DOTALL)
        for module in {"MockCore", *re.findall(r"\w+", " ".join(products))}:
            output(*command, "-skip-synthesized-members", "-module-name", module, "-output-dir", folder)
        for file in Path(folder).iterdir():
            module = re.split("[.@]", file.name)[0]
            names.update(f"{module} {each}" for each in declarations(json.loads(file.read_text())))
    return {name for name in names if not name.startswith("MockCore ") or re.match(EXPOSED_CORE, name)}


def declarations(graph):
    paths = {symbol["identifier"]["precise"]: ".".join(symbol["pathComponents"]) for symbol in graph["symbols"]}
    for symbol in graph["symbols"]:
        path, kind = paths[symbol["identifier"]["precise"]], symbol["kind"]["identifier"].removeprefix("swift.")
        if kind in ("struct", "class", "enum", "protocol", "typealias"):
            yield path
            continue
        text = "".join(part["spelling"] for part in symbol["names"]["subHeading"])
        yield f"{path}: " + re.sub(r"\b(let|var|func|case|convenience) ", "", text)
    for each in graph["relationships"]:
        protocol = each.get("targetFallback", "")
        if each["kind"] == "conformsTo" and each["source"] in paths and re.search(KEPT_PROTOCOLS, protocol):
            yield f"{paths[each['source']]} is {protocol}"


def go(checkout):
    """Exported types, fields and signatures. gofmt's layout makes them readable without the Go toolchain."""
    source = "".join(file.read_text() for file in checkout.glob("go/*.go") if not file.name.endswith("_test.go"))
    names = set(re.findall(r"^(?:type|const|var) ([A-Z]\w*)", source, re.MULTILINE))
    for owner, signature in re.findall(r"^func (?:\(\w+ \*?([A-Z]\w*)\) )?([A-Z].*?) \{", source, re.MULTILINE):
        without_result_name = re.sub(r"\) \(\w+ (\S+)\)$", r") \1", signature)
        names.add(f"{owner}.{without_result_name}".lstrip("."))
    for owner, body in re.findall(r"^type ([A-Z]\w*) struct \{\n(.*?)^\}", source, re.MULTILINE | re.DOTALL):
        for fields, kind in re.findall(r"^\t([A-Z]\w*(?:, \w+)*) +(\S+)", body, re.MULTILINE):
            names.update(f"{owner}.{field} {kind}" for field in fields.split(", "))
    return names


def node(checkout):
    """The exports of the type declarations, and their members."""
    source = "".join(file.read_text() for file in checkout.glob("node/*.d.*ts"))
    names = set(re.findall(r"^export (?:function|class|interface|type) (\w+)", source, re.MULTILINE))
    for owner, body in re.findall(r"^export (?:class|interface) (\w+)(.*?)^\}", source, re.MULTILINE | re.DOTALL):
        names.update(f"{owner}.{name}" for name in re.findall(r"^  (?:readonly )?(\w+)", body, re.MULTILINE))
    return names


LISTERS = {"flags": flags, "routes": routes, "python": python, "swift": swift, "go": go, "node": node}
