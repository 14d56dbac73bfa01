"""Writes docs/control-api.md from the document of the control API.

python3 IntegrationTests/document/control_page.py            prints the page
python3 IntegrationTests/document/control_page.py --write    rewrites it
"""

import json
import sys

import layout
from walk import operations, seen_through

PAGE = layout.ROOT / "docs/control-api.md"
# The test packages, the commands and the web UI call the paths that begin like this. Users rarely do, so the page
# gives only their summaries.
FOR_TOOLS = (
    "/aliases", "/deliveries/pending", "/events", "/login", "/mute", "/quota", "/report/take", "/resources",
    "/seed/reload", "/sentence", "/sweep", "/test", "/timeline",
)
NOTE = "The OpenAPI document has every field, and describes the operations that are only summarised here."


def text() -> str:
    document = json.loads(layout.CONTROL.read_text(encoding="utf-8"))
    parts = ["# Control API", document["info"]["description"], NOTE]
    for tag in document["tags"]:
        rows = [_row(document, *found[1:]) for found in operations(document) if tag["name"] in found[3]["tags"]]
        parts.append(f"## {tag['name']}\n\n{tag['description']}\n\n| Request | Description |\n|---|---|\n" + "\n".join(rows))
    parts.append("Generated from `Sources/MockCore/Control/control.json`, which is served at `/__admin/openapi.json`.")
    return "\n\n".join(parts) + "\n"


def _row(document: dict, path: str, method: str, operation: dict) -> str:
    call = method.upper() + " " + path[1:].replace("{", "<").replace("}", ">")
    query = [p["name"] for p in _parameters(document, operation) if p["in"] == "query"]
    request = f"`{call}{'?' if query else ''}{'&'.join(query)}`"
    if path.startswith(FOR_TOOLS):
        return f"| {request} | {operation['summary']}. |"
    does = operation["summary"] + ". " + operation.get("description", "")
    bodies = ", ".join(_code(value) for value in _examples(operation))
    answer = seen_through(document, operation["responses"].get("200", {}))
    # A PUT answers as the GET above it does.
    media = {} if method == "put" else answer.get("content", {}).get("application/json", {})
    returned = "→ " + _code(media["example"]) if "example" in media else ""
    cell = " ".join(part for part in (does.strip(), bodies, returned) if part)
    return f"| {request} | {cell} |"


def _parameters(document: dict, operation: dict) -> list:
    return [seen_through(document, parameter) for parameter in operation.get("parameters", [])]


def _examples(operation: dict) -> list:
    content = operation.get("requestBody", {}).get("content", {}).get("application/json", {})
    return [example["value"] for example in content.get("examples", {}).values()]


def _code(value) -> str:
    compact = json.dumps(value, ensure_ascii=False, separators=(",", ":"))
    return "`" + compact.replace("|", "\\|") + "`"


if __name__ == "__main__":
    if sys.argv[1:] == ["--write"]:
        PAGE.write_text(text(), encoding="utf-8")
    else:
        sys.stdout.write(text())
