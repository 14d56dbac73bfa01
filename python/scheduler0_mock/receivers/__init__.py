"""ASGI and WSGI applications and functions as the targets of webhooks. Nothing here knows a `World`."""
