SECRET_KEY, ROOT_URLCONF, USE_TZ = "test", "stacks", True
INSTALLED_APPS = ["django.contrib.contenttypes", "django.contrib.auth"]
ALLOWED_HOSTS = ["shop.invalid"]
DATABASES = {"default": {"ENGINE": "django.db.backends.sqlite3", "NAME": ":memory:"}}
