import uuid

from django.db import models


class Membership(models.Model):
    id = models.UUIDField(primary_key=True, default=uuid.uuid4)
    email = models.EmailField()
    fee_cents = models.PositiveIntegerField()
    active = models.BooleanField(default=False)
    job_id = models.BigIntegerField(null=True)


class Debit(models.Model):
    """Collected by the nightly SEPA export."""

    membership = models.ForeignKey(Membership, models.PROTECT, related_name="debits")
    period = models.CharField(max_length=7)
    amount_cents = models.PositiveIntegerField()

    class Meta:
        constraints = [models.UniqueConstraint(fields=["membership", "period"], name="one_debit_a_month")]
