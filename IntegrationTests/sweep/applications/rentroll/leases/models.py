import zoneinfo

from django.core.exceptions import ValidationError
from django.core.validators import MaxValueValidator, MinValueValidator
from django.db import models


def known_zone(name):
    if name not in zoneinfo.available_timezones():
        raise ValidationError("Unknown time zone")


class Lease(models.Model):
    reference = models.SlugField(unique=True)
    rent_cents = models.PositiveIntegerField()
    due_day = models.PositiveSmallIntegerField(validators=[MinValueValidator(1), MaxValueValidator(28)])
    zone = models.CharField(max_length=64, validators=[known_zone])
    first_due = models.DateField(null=True, blank=True)
    ended = models.BooleanField(default=False)


class Invoice(models.Model):
    lease = models.ForeignKey(Lease, models.PROTECT, related_name="invoices")
    due = models.DateField()
    amount_cents = models.PositiveIntegerField()

    class Meta:
        unique_together = [("lease", "due")]
