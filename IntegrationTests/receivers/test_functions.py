"""What counts as a function, and what a function can do with its `headers`."""

import io
import runpy

import flask
import pytest
import ruamel.yaml
import yaml
from webhooks import daily, next_status

from scheduler0_mock.receivers.interfaces import parameters_of


@pytest.mark.parametrize("inherited, interface", [
    (lambda self, event, context: None, "function"),
    (lambda self, event, context, send: None, "function"),
    (lambda self, event, scope: None, "function"),
    (lambda self, event, env: None, "function"),
    (lambda self, event, context, scope: None, "function"),
    (lambda self, event, context, log, database: None, "function"),
    (lambda self, event, headers: None, "function"),
    (flask.Flask.__call__, "wsgi"),
    (lambda self, _, start_response: None, "wsgi"),
    (lambda self, scope, receive, send: None, "asgi"),
])
def test_an_inherited_signature_counts_with_an_applications_names(inherited, interface):
    class Target(type("Base", (), {"__call__": inherited})):
        def __call__(self, *args):
            pass

    parameters = parameters_of(Target())
    assert (parameters.interface, parameters.required <= 3, parameters.has_headers) == (interface, True, False)


class Wsgi:
    def __call__(self, e, respond):
        respond("201 Created", [])
        return []


class Asgi:
    async def __call__(self, conn, recv, send):
        await send({"type": "http.response.start", "status": 201})
        await send({"type": "http.response.body"})


class Terse:
    def __call__(self, a, b):
        return Wsgi()(a, b)


class Task:
    def __call__(self, event, respond):
        return "", 201


@pytest.mark.parametrize("base, body", [
    # Applications, as in 0.2.0.
    ("Wsgi", "return super().__call__(*args)"),
    ("Wsgi", "return Wsgi()(*args)"),
    ("Asgi", "return super().__call__(*args, **kwargs)"),
    ("Terse", "return Terse.__call__(self, *args)"),
    ("Terse", "one, other = args; return super().__call__(one, other)"),
    ("Terse", "return super().__call__(args[0], args[1])"),
    # Functions, as in 0.1.0.
    ("Task", "return super().__call__(*args, None)"),
    ("Task", "return super().__call__(*args, respond=None)"),
    ("Task", "kwargs.update(respond=None); return super().__call__(*args, **kwargs)"),
    ("Task", "args += (None,); return super().__call__(*args)"),
    ("Task", "return super().__call__(args[0], args[1] if len(args) > 1 else None)"),
    ("Task", "return super().__call__(self, *args)"),
    ("Terse", "print(*args); return '', 201"),
])
def test_an_override_with_args_is_called_with_as_many_as_it_needs(scheduler0_mock, tmp_path, base, body):
    source = tmp_path / "target.py"
    source.write_text(f"class Target({base}):\n    def __call__(self, *args, **kwargs):\n        {body}\n")
    scheduler0_mock.deliver_to(runpy.run_path(str(source), {base: globals()[base], "Wsgi": Wsgi})["Target"](), "/due")
    daily(scheduler0_mock)
    assert next_status(scheduler0_mock) == 201


def test_headers_are_written_as_a_yaml_mapping(scheduler0_mock):
    class OwnDumper(yaml.SafeDumper):
        pass

    OwnDumper.add_representer(complex, OwnDumper.represent_str)
    seen, stream = [], io.StringIO()
    scheduler0_mock.deliver_to(lambda _, headers: seen.append(headers))
    daily(scheduler0_mock)
    assert next_status(scheduler0_mock) == 200
    ruamel.yaml.YAML().dump(seen, stream)
    for text in (yaml.safe_dump(seen), yaml.dump(seen), yaml.dump(seen, Dumper=OwnDumper), stream.getvalue()):
        assert yaml.safe_load(text) == seen
