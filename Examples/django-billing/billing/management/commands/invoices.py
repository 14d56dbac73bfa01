from typing import Any

from django.core.management import BaseCommand

from billing.models import Invoice


class Command(BaseCommand):
    help = "Lists the invoices and their reminders."

    def handle(self, *arguments: Any, **options: Any) -> None:
        for invoice in Invoice.objects.select_related("customer").order_by("pk"):
            reminder = f", reminded {invoice.reminded_at:%a %d %b %H:%M}" if invoice.reminded_at else ""
            self.stdout.write(f"{invoice.customer.email}: issued {invoice.issued_at:%a %d %b %H:%M}{reminder}")
