"""The request URL that a handler sees. In reality every webhook arrives over plain HTTP on loopback."""

import re
from contextlib import suppress
from typing import Optional
from urllib.parse import quote, unquote, urljoin, urlsplit

from .handling import Response, Webhook

_HOST = re.compile(r"(?:(https?)://)?((?:[\w.-]+|\[[0-9a-fA-F:]+\])(?::\d{1,5})?)/?", re.ASCII)
_LOOPBACK = re.compile(r"localhost|127(\.\d+){3}|::1")
#: Matches a path written by `keep_redirect`. The groups are the redirect's original scheme, host and path.
_REDIRECTED = re.compile(r"/__redirected/(https?)/([^/]+)(/.*)")


def split_host(host: str) -> tuple[Optional[str], str]:
    """The scheme, if there is one, and the host with its port."""
    found = _HOST.fullmatch(host) if isinstance(host, str) else None
    if not found:
        raise ValueError(
            f"deliver_to(): host={host!r} must be like shop.example, shop.example:8443 or https://shop.example; "
            "a path prefix goes in root_path="
        )
    return found[1], found[2]


def checked_root(root_path: str) -> str:
    """Validates `root_path` and returns it percent-encoded, without a trailing slash."""
    if not isinstance(root_path, str) or not root_path.startswith("/"):
        raise ValueError(f"deliver_to(): root_path={root_path!r} must start with a slash, as in /shop")
    return quote(root_path.rstrip("/"), safe="/%:@,;=+")


def below_root(path: str, root_path: str) -> str:
    return path[len(root_path) :] if (path + "/").startswith(root_path + "/") else path


def restore_redirected(webhook: Webhook) -> None:
    """Gives a webhook the URL that `keep_redirect` has put in its path."""
    if found := _REDIRECTED.fullmatch(webhook.path):
        webhook.scheme, webhook.host, webhook.path = found[1], unquote(found[2]), found[3]


def keep_redirect(response: Response, webhook: Webhook, executor_host: str, receiver_url: str) -> Response:
    """Rewrites a redirect to point to the receiver, so that the server does not send the webhook's secret elsewhere.

    Only a redirect to another server on this machine, such as a sink, is left as it is.
    """

    def kept(location: str) -> str:
        with suppress(ValueError):  # The server reports an invalid URL itself.
            url = urlsplit(urljoin(f"{webhook.scheme}://{webhook.host}{webhook.path}", location))
            host = url.netloc.rpartition("@")[2]
            is_own = host in (webhook.host, executor_host) or not _LOOPBACK.fullmatch(url.hostname or "")
            if is_own and url.scheme in ("http", "https"):
                target = (url.path or "/") + (f"?{url.query}" if url.query else "")
                return f"{receiver_url}/__redirected/{url.scheme}/{quote(host, safe='')}{target}"
        return location

    if not 300 <= response.status < 400:
        return response
    headers = [(name, kept(value) if name.lower() == "location" else value) for name, value in response.headers]
    return Response(response.status, headers, response.body)
