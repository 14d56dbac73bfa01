import os

SECRET_KEY = os.environ.get("DJANGO_SECRET_KEY", "development-only")
ALLOWED_HOSTS = os.environ.get("ALLOWED_HOSTS", "localhost,127.0.0.1").split(",")
INSTALLED_APPS = ["leases"]
ROOT_URLCONF = "leases.views"
DATABASES = {"default": {"ENGINE": "django.db.backends.sqlite3", "NAME": os.environ.get("RENTROLL_DB", ":memory:")}}
DEFAULT_AUTO_FIELD = "django.db.models.BigAutoField"
SCHEDULER0 = {name: os.environ.get(f"SCHEDULER0_{name}", "") for name in (
    "BASE_URL", "API_KEY", "API_SECRET", "ACCOUNT_ID", "PROJECT_ID", "EXECUTOR_ID", "WEBHOOK_SECRET")}
