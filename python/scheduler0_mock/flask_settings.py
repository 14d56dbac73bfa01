"""Converts Flask-APScheduler's settings from the forms that they have in an application or an ini file."""

import json
import re
from collections.abc import Collection, Mapping
from datetime import tzinfo
from typing import Any


def normalized(settings: Mapping[str, Any]) -> dict[str, Any]:
    """Returns the settings as JSON values. A value in an unknown form is left for the server to reject."""
    return {name: _normalized(name, value) for name, value in settings.items()}


def _normalized(name: str, value: Any) -> Any:
    if name == "flask_timezone" and isinstance(value, tzinfo):
        return str(value)  # zoneinfo, pytz and timezone.utc print their IANA names.
    if name == "flask_auth" and isinstance(value, (tuple, list)):
        return ":".join(map(str, value))
    if name in ("flask_executors", "flask_job_stores") and isinstance(value, Collection):
        return _items(value) if isinstance(value, str) else list(value)
    if name == "flask_job_defaults" and isinstance(value, str):
        pairs = [item.partition("=") for item in _items(value)]
        return {key.strip(): _literal(text) for key, _, text in pairs}
    return value


def _items(text: str) -> list[str]:
    return [item.strip() for item in re.split("[,\n]", text) if item.strip()]


def _literal(text: str) -> Any:
    try:
        return json.loads(text.lower().replace("none", "null"))
    except ValueError:
        return text
