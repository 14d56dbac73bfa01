import os

SECRET_KEY = os.environ.get("DJANGO_SECRET_KEY", "development")
INSTALLED_APPS = ["gymbilling"]
ROOT_URLCONF = "gymbilling.views"
STATIC_URL = "/static/"
TIME_ZONE = "Europe/Berlin"
DEFAULT_AUTO_FIELD = "django.db.models.BigAutoField"
DATABASES = {"default": {"ENGINE": "django.db.backends.sqlite3", "NAME": "gym.db",
                         "OPTIONS": {"transaction_mode": "IMMEDIATE"}}}
SCHEDULER0 = {name: os.environ.get(f"SCHEDULER0_{name}") for name in (
    "BASE_URL", "API_KEY", "API_SECRET", "ACCOUNT_ID", "PROJECT_ID", "EXECUTOR_ID", "WEBHOOK_SECRET")}
