"""Finds what is left of a secret that was cut or altered."""


def leaked_pieces(text: str, *secrets: str) -> list[str]:
    """Every run of eight characters of a secret that the text contains."""
    pieces = [secret[start : start + 8] for secret in secrets for start in range(len(secret) - 7)]
    return [piece for piece in pieces if piece in text]
