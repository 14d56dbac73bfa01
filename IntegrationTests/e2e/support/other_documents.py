"""Documents of other forms than ours, and a server that has a team's own operations."""

import copy
import json
import re
from dataclasses import replace

from support.checkout import ROOT
from support.cluster_stand_in import envelope

METHODS = ("get", "post", "put", "patch", "delete")
UNUSED_ID = "999999999"


def our_document():
    return json.loads((ROOT / "openapi.json").read_text())


def operations(document):
    return [(path, method, item[method]) for path, item in document["paths"].items() for method in METHODS
            if method in item]


def add_operation(document, route, name, has_body=False, scope="write"):
    method, path = route.split()
    operation = {
        "operationId": name, "x-required-scope": scope, "x-account-header": "required",
        "parameters": [{"name": each, "in": "path", "required": True} for each in re.findall(r"{(\w+)}", path)],
        "responses": {
            status: {"description": "", "content": {"application/json": {"schema": {"type": "object"}}}}
            for status in ("200", "400", "401", "403", "404")
        },
    }
    if has_body:
        operation["requestBody"] = {"content": {"application/json": {"schema": {"type": "object"}}}}
    document["paths"].setdefault(path, {})[method.lower()] = operation
    return operation


def is_for(route, request):
    method, path = route.split()
    pattern = re.sub(r"\\{\w+\\}", "[^/]+", re.escape(path))
    return request.method == method and re.fullmatch(rf"/api/v1{pattern}(\?.*)?", request.target)


def correct_write(request, url):
    """Responds as a correct operation with the scope `write` does, for which no row with an ID exists."""
    target, body = f"/api/v1/jobs/{UNUSED_ID}", b'{"deletedBy": "team"}'
    admission = replace(request, method="DELETE", target=target, body=body).send(url)
    if admission.status != 404:
        return admission
    if re.search(r"abc|\.5|\d{20}", request.path) or request.body not in (b"", b"{}"):
        return envelope(400, "invalid request")
    return envelope(404, "not found") if UNUSED_ID in request.path else envelope(200, {})


def without_extensions(value):
    if isinstance(value, dict):
        return {key: without_extensions(each) for key, each in value.items() if not key.startswith("x-")}
    return [without_extensions(each) for each in value] if isinstance(value, list) else value


def renamed(document):
    for _, _, operation in operations(document):
        operation["operationId"] = f"Api.{operation['operationId']}"
    return document


def rewritten(document, random):
    """The same API with other names, tags and prefixes, and without some of its operations and `x-` keys."""
    document = copy.deepcopy(document)
    # One operation gets the name of another.
    names = [operation["operationId"] for _, _, operation in operations(document)]
    random.shuffle(names)
    for (path, method, operation), name in zip(operations(document), names):
        is_built_in = "tags" in operation
        operation |= {"operationId": name, "tags": [random.choice(["cluster", "jobs", "Other"])]}
        if random.random() < 0.2:
            del operation["operationId"]
        if is_built_in and random.random() < 0.5:
            document["paths"][path][method] = without_extensions(operation)
        if is_built_in and random.random() < 0.3:
            del document["paths"][path][method]
    server, prefix = random.choice([(None, "/api/v1"), ("/api", "/v1"), (None, "/scheduler"), ("/x/api/v1", "")])
    document["servers"] = [{"url": server}] if server else []
    document["paths"] = {
        prefix + re.sub(r"{(id|requestId)}(?=/|$)", random.choice(["{id}", ":id", "{rowId}"]), path): item
        for path, item in document["paths"].items()
    }
    return document
