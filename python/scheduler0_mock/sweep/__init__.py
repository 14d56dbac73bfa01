"""The sweep in pytest: it reruns tests and tells the server what happened in them."""
