"""Writes the pages of the control API from its document: python3 IntegrationTests/document/control_page.py"""

import json

import layout
from walk import operations, seen_through

# The test packages, the commands and the web UI call the paths that begin like this, and users rarely do.
FOR_TOOLS = (
    "/aliases", "/deliveries/pending", "/events", "/login", "/mute", "/quota", "/report/take", "/resources",
    "/seed/reload", "/sentence", "/sweep", "/test", "/timeline",
)
PROTOCOL = """# The protocol of the packages

The test packages, the commands and the web UI call these operations of the [control API](../reference/control-api.md). \
The OpenAPI document has their fields."""
SOURCE = "Generated from `Sources/MockCore/Control/control.json`, which is served at `/__admin/openapi.json`.\n"


def pages() -> dict:
    document = json.loads(layout.CONTROL.read_text(encoding="utf-8"))
    start = "# Control API\n\n" + document["info"]["description"]
    return {
        layout.ROOT / "docs/reference/control-api.md": _page(document, start, for_tools=False),
        layout.ROOT / "docs/contributing/protocol.md": _page(document, PROTOCOL, for_tools=True),
    }


def _page(document: dict, start: str, for_tools: bool) -> str:
    parts = [start]
    chosen = [found[1:] for found in operations(document) if found[1].startswith(FOR_TOOLS) == for_tools]
    for tag in document["tags"]:
        if rows := [_row(document, *found) for found in chosen if tag["name"] in found[2]["tags"]]:
            table = "\n".join(["| Request | Description |", "|---|---|", *rows])
            parts += [f"## {tag['name']}", tag["description"], table]
    return "\n\n".join([*parts, SOURCE])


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
    for page, text in pages().items():
        page.write_text(text, encoding="utf-8")
