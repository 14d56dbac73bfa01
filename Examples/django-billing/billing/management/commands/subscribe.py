from argparse import ArgumentParser
from typing import Any

from django.core.management import BaseCommand

from billing import jobs


class Command(BaseCommand):
    help = "Bills these customers every Monday."

    def add_arguments(self, parser: ArgumentParser) -> None:
        parser.add_argument("emails", nargs="+")

    def handle(self, *arguments: Any, **options: Any) -> None:
        for email in options["emails"]:
            jobs.subscribe(email)
