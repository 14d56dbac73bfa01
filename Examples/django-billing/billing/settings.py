import os
from pathlib import Path

from dotenv import load_dotenv

BASE_DIR = Path(__file__).resolve().parents[1]
load_dotenv(BASE_DIR / ".env")

DEBUG = os.environ.get("DJANGO_DEBUG") == "1"
SECRET_KEY = os.environ["DJANGO_SECRET_KEY"]
ALLOWED_HOSTS = ["localhost", "127.0.0.1", "billing.example"]
INSTALLED_APPS = ["billing"]
MIDDLEWARE = ["django.middleware.common.CommonMiddleware", "django.middleware.csrf.CsrfViewMiddleware"]
ROOT_URLCONF = "billing.urls"
DATABASES = {"default": {"ENGINE": "django.db.backends.sqlite3", "NAME": BASE_DIR / "billing.sqlite3"}}
DEFAULT_AUTO_FIELD = "django.db.models.BigAutoField"
TIME_ZONE = "UTC"
TEST_RUNNER = "billing.runner.Refusal"

SCHEDULER0 = [os.environ[f"SCHEDULER0_{name}"] for name in ("BASE_URL", "API_KEY", "API_SECRET", "ACCOUNT_ID")]
PROJECT_ID = int(os.environ["BILLING_PROJECT_ID"])
EXECUTOR_ID = int(os.environ["BILLING_EXECUTOR_ID"])
WEBHOOK_SECRET = os.environ["BILLING_WEBHOOK_SECRET"]

if DEBUG:
    import scheduler0_mock

    scheduler0_mock.follow_clock()
