from django.db import models


class Customer(models.Model):
    email = models.EmailField(unique=True)


class Invoice(models.Model):
    customer = models.ForeignKey(Customer, on_delete=models.CASCADE)
    week = models.CharField(max_length=8)
    issued_at = models.DateTimeField(auto_now_add=True)
    is_paid = models.BooleanField(default=False)
    reminded_at = models.DateTimeField(null=True)

    class Meta:
        #: This makes a repeated webhook harmless. The webhook's own key would not do, because two runs can share it.
        unique_together = [("customer", "week")]
