"""Real serialisers write random secrets, so the spellings do not depend on what the masker knows."""

import configparser
import http.cookies
import io
import json
import pprint
import random
import shlex
import tempfile
from functools import partial
from pathlib import Path
from urllib.parse import quote, urlencode

import dotenv
import javaproperties
import pytest
import tomli_w
import yaml
from support.calls import JOB, api
from support.cluster_stand_in import KEY

#: Every piece of a secret has it, so a secret that is masked only in part shows too.
MARK = "QZQ"
NAMES = ["password", "db.pass", "client_secret", "X-Auth-Token", "PWD", "private.key", "signing key", "2fa_token"]
JOINTS = [*" ,;:=&#'\"\\/{}[]()|>%@!*?-\n\té😀", ": ", ", ", " #", "' ", '" ', "\n\n", "\n  ", "''", '"""', "\n- "]


def random_text(rng, word):
    count = rng.choice([1, 2, 3, 4, 20])
    pieces = [piece for _ in range(count) for piece in (rng.choice(JOINTS), f"{word}{rng.randrange(10**6)}")]
    return "".join([*pieces, rng.choice(JOINTS)][rng.random() < 0.7 : None if rng.random() < 0.3 else -1])


def document(rng, is_flat):
    def secret():
        first, second = random_text(rng, MARK), random_text(rng, MARK)
        return first if is_flat else rng.choice([first, first, [first, second], {"now": first, "old": [second]}])

    names = rng.sample(NAMES, 2)
    fields = {"a": "visible", "note": random_text(rng, "x"), names[0]: secret(), "size": "5", names[1]: secret()}
    return fields if is_flat else rng.choice([fields, {"app": fields}, {"apps": [fields]}])


def env_file(fields, quote_mode):
    with tempfile.TemporaryDirectory() as folder:
        # A file for each field, because the library cannot read back all that it writes.
        for name, value in fields.items():
            text = value.replace("\n", " ") if quote_mode == "never" else value
            dotenv.set_key(Path(folder, name), name.replace(" ", "_"), text, quote_mode, export=quote_mode == "auto")
        return "".join(Path(folder, name).read_text() for name in fields)


def ini_file(fields):
    parser, file = configparser.RawConfigParser(), io.StringIO()
    parser["app"] = fields
    parser.write(file)
    return file.getvalue()


def cookies(fields):
    jar = http.cookies.SimpleCookie({f"c{number}": value for number, value in enumerate(fields.values())})
    return f"Accept: visible\r\nCookie:{jar.output(header='', sep=';')}\r\n{jar.output()}"


NESTING = {
    "json": json.dumps,
    "json-indented": partial(json.dumps, indent=2, ensure_ascii=False),
    "toml": tomli_w.dumps,
    "toml-multiline": partial(tomli_w.dumps, multiline_strings=True),
    "repr": repr,
    "pprint": partial(pprint.pformat, sort_dicts=False),
    "yaml-flow": partial(yaml.safe_dump, default_flow_style=True, sort_keys=False),
    **{
        f"yaml-{name}": partial(yaml.safe_dump, default_style=style, sort_keys=False, allow_unicode=True)
        for name, style in {"plain": None, "single": "'", "double": '"', "literal": "|", "folded": ">"}.items()
    },
}
FLAT = {
    "properties": partial(javaproperties.dumps, timestamp=False),
    "ini": ini_file,
    "cookies": cookies,
    "form": urlencode,
    "query": lambda fields: "https://app.example/a?" + urlencode(fields, quote_via=quote),
    "options": lambda fields: " ".join(f"--{name}={shlex.quote(value)}" for name, value in fields.items()),
    **{f"env-{mode}": partial(env_file, quote_mode=mode) for mode in ("always", "auto", "never")},
}
WRAPPERS = [str, str, lambda text: json.dumps({"file": text}), lambda text: urlencode({"file": text})]


def texts(format_name, count):
    rng, write = random.Random(format_name), (NESTING | FLAT)[format_name]
    return [rng.choice(WRAPPERS)(write(document(rng, format_name in FLAT))) for _ in range(count)]


def exported_data(world, cli, written):
    world.load({"jobs": [{"startDate": "2040-01-01", "data": text} for text in written]})
    result = cli("export", "--base-url", world.url, *KEY)
    exported = {written[job["id"] - 1]: job["data"] for job in json.loads(result.stdout)["jobs"]}
    assert len(exported) == len(written)
    return exported


#: No serialiser writes these. Each has a secret at `§`.
SPELLINGS = [
    "DB_PASS=§", '{"smtpPass": "§"}', "token[0]=§", "token[eu]=§", "GITHUB_TOKEN_2=§", "API_KEY_PROD=§",
    "API_KEY_STRIPE=§", "SLACK_TOKEN_STAGING=§", "AccountName=a;AccountKey=§", '{"apiKeys": ["§"]}',
    '{"tokens": ["§"]}', '{"credentials": "§"}', '{"credentials": {"key": "§"}}', "credentials:\n  - §",
    'os.environ["API_TOKEN"] = "§"', "ENV['PASSWORD']='§'", 'curl -H "X-Token:§" a', "curl --header api-key:§",
    "Authorization:§", "curl -u § a", "curl -s --user '§' a", "curl --user=§ a", "DSN=app:§@tcp(db:3306)/a",
    "-----BEGIN RSA PRIVATE KEY-----\n§\n-----END RSA PRIVATE KEY-----\na",
]
HARMLESS = [
    '{"secretary": "Ada", "passwordless": "link", "bypass": "cache", "token_type": "access", "tokens": 3}',
    '{"credentials": [{"id": 1}]}', "max_tokens=100", "docker run -u 1000:1000 app", "password-reset:42",
    "-----BEGIN PUBLIC KEY-----\nabc\n-----END PUBLIC KEY-----",
]


def test_an_encoded_url_may_keep_its_slashes(scheduler0_mock, cli):
    text = "https://a.example/?next=" + quote("https://b.example/?q=" + quote(f"password={MARK}"))
    assert exported_data(scheduler0_mock, cli, [text])[text] == text.replace(MARK, "REMOVED")


def test_export_removes_secrets_from_commands_and_code_and_nothing_else(scheduler0_mock, cli):
    expected = {text.replace("§", f"a:{MARK}"): text.replace("§", "REMOVED") for text in SPELLINGS}
    for marker in ("EOT", "-EOT", "'EOT'"):
        expected[f"password = <<{marker}\n{MARK}\nEOT{MARK}\n  EOT\na = 1"] = "password = REMOVED\na = 1"
    expected |= {text: text for text in HARMLESS}
    assert exported_data(scheduler0_mock, cli, list(expected)) == expected


def test_export_keeps_ordinary_values_that_also_stand_beside_a_secret(scheduler0_mock, cli):
    beside = ["/a?sortKey=created_at", "auth:\n  type: oauth2\n  name: Ada Lovelace", "secretRegion=us-east-1"]
    secrets = ["/a?sortKey=Zq77x9Kw", '{"passwords": ["correct-horse"]}']
    ordinary = "created_at oauth2 Ada Lovelace us-east-1"
    other = f"{ordinary} Zq77x9Kw correct-horse"
    assert exported_data(scheduler0_mock, cli, [*beside, *secrets, other])[other] == f"{ordinary} REMOVED REMOVED"


@pytest.mark.parametrize("format_name", NESTING | FLAT)
def test_export_leaves_no_piece_of_a_secret(scheduler0_mock, cli, format_name):
    exported = exported_data(scheduler0_mock, cli, texts(format_name, 100))
    assert {text: copy for text, copy in exported.items() if MARK in copy or "visible" not in copy} == {}


def test_logs_and_recordings_leave_no_piece_of_a_secret_and_still_replay(scheduler0_mock, cli, tmp_path):
    world = scheduler0_mock
    jobs = [{**JOB, "data": text} for format_name in NESTING | FLAT for text in texts(format_name, 3)]
    assert api(world, "POST", "/api/v1/jobs", jobs).status_code == 202
    world.advance(seconds=1)  # New jobs are listed once the clock has moved.
    assert MARK in api(world, "GET", "/api/v1/jobs?limit=100").text
    world.advance(days=1)
    paths = ["recording", "requests.har", "requests/1", *(f"deliveries/{row.id}" for row in world.deliveries())]
    outputs = {path: json.dumps(world.call("GET", path)) for path in paths}
    assert [path for path, text in outputs.items() if MARK in text] == []
    assert world.call("GET", f"requests?search={MARK}")["total"] == 0
    (tmp_path / "recording.json").write_text(outputs["recording"])
    result = cli("replay", "recording.json")
    assert result.returncode == 0, result.stdout
