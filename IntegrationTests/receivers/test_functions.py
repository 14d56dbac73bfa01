"""What counts as a function, and what a function can do with its `headers`."""

import io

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
def test_an_inherited_signature_counts_only_with_an_applications_names(inherited, interface):
    class Target(type("Base", (), {"__call__": inherited})):
        def __call__(self, *args):
            pass

    parameters = parameters_of(Target())
    assert (parameters.interface, parameters.required <= 3, parameters.has_headers) == (interface, True, False)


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
