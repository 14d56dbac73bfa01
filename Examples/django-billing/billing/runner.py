from django.core.management import CommandError


class Refusal:
    """`manage.py test` gives the tests no mock, so they would create jobs on the scheduler that .env names."""

    def __init__(self, **options: object) -> None:
        raise CommandError("run the tests with pytest")
