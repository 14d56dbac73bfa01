"""Keeps an application's requests to the mock away from the HTTP proxy that the environment names."""

import os


def has_proxy() -> bool:
    return any(os.getenv(name) or os.getenv(name.upper()) for name in ("http_proxy", "https_proxy", "all_proxy"))


def exemptions(host: str) -> dict[str, str]:
    """Returns both spellings of `no_proxy`, with the host added."""
    variables = {}
    for name in ("no_proxy", "NO_PROXY"):
        hosts = os.environ.get(name) or os.environ.get(name.swapcase()) or host
        # `*` means all hosts only when it stands alone.
        variables[name] = hosts if hosts == "*" or host in hosts.split(",") else f"{hosts},{host}"
    return variables
