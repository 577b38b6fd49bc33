"""Django's settings. What differs between installations comes from the environment.

See docs/operating/settings.md.
"""

import os
from pathlib import Path

import django_stubs_ext
from django.utils.translation import gettext_lazy as _

from taizhang.config import environment
from taizhang.config.backups.record import find_backup_record
from taizhang.config.data_folder import demo_day, demo_mark, demo_mode, find_data_folder, incomplete_demo_mark, load_key
from taizhang.config.installed_apps import LIBRARY_APPS, list_apps, list_modules
from taizhang.config.outside_services import read_outside_services, read_wecom_domain_code
from taizhang.config.postgres import database
from taizhang.config.serving.setup_code import derive_setup_code

django_stubs_ext.monkeypatch()  # This lets models write `TextField[str, str]`, as the type checker wants.
PACKAGE = Path(__file__).resolve().parents[1]
HOME = find_data_folder()


# The identity of the installation, and the hosts that it serves.
DEMO = demo_mode(HOME)
DEMO_MARK = demo_mark(HOME)
INCOMPLETE_DEMO_MARK = incomplete_demo_mark(HOME)
DEMO_PASSWORD = "Taizhang-2018"  # noqa: S105  # of all whom the demo offers; it serves loopback only
TODAY = demo_day(HOME)  # None means the real day.
DEBUG = environment.is_on("TAIZHANG_DEBUG")
HTTPS = environment.is_on("TAIZHANG_HTTPS")
CONTAINER = environment.is_container()  # In a container, the host's browser connects from a private address.
LOOPBACK = ["127.0.0.1", "localhost", "[::1]"]
# A demo signs people in without a password, so it answers to loopback names only.
ALLOWED_HOSTS = LOOPBACK if DEMO else [*os.environ.get("TAIZHANG_HOSTS", "").replace(",", " ").split(), *LOOPBACK]
SECRET_KEY = load_key(HOME, "secret").hex()
FIELD_KEY = load_key(HOME, "field")  # The SM4 key that encrypts identity and telephone numbers.
INDEX_KEY = load_key(HOME, "index")  # The HMAC-SM3 key of the blind index of those numbers.
SETUP_SECRET = derive_setup_code(HOME)  # The code that /setup/ asks for.
REVEALS_A_DAY = environment.reveals_a_day()  # The daily limit of people whose protected values one user may reveal.
REQUEST_SECONDS = environment.request_seconds()
METRICS_TOKEN = environment.metrics_token()  # If empty, nothing is measured and /metrics does not exist.
GALLERY = DEBUG or DEMO  # Whether developers can open the gallery of page components.
ROOT_URLCONF = "taizhang.config.urls"
WSGI_APPLICATION = "taizhang.config.wsgi.application"

# Installed apps.
AUTH_USER_MODEL = "access.Account"
INSTALLED_APPS = [
    *list_apps("core"),
    *list_apps("domain"),
    *list_modules(),
    *list_apps("web"),
    *LIBRARY_APPS,
]
MIDDLEWARE = [
    "taizhang.config.requests.middleware.make_room_on_stack",
    "taizhang.config.requests.metrics.MetricsMiddleware",
    "taizhang.config.requests.middleware.trust_only_proxies",
    "taizhang.config.requests.middleware.refuse_plain_api_calls",
    "django.middleware.security.SecurityMiddleware",
    "whitenoise.middleware.WhiteNoiseMiddleware",
    "taizhang.config.requests.middleware.content_security_policy",
    "taizhang.config.requests.middleware.answer_health_check",
    "taizhang.config.requests.middleware.limit_time",
    "django.contrib.sessions.middleware.SessionMiddleware",
    # This precedes ConditionalGetMiddleware, so that the ETag is that of the uncompressed page.
    "taizhang.config.requests.compression.CompressionMiddleware",
    "django.middleware.http.ConditionalGetMiddleware",
    "taizhang.web.ui.requests.browsers.vary_on_browser",
    "taizhang.web.ui.requests.downloads.announce_downloads",
    "django.middleware.locale.LocaleMiddleware",
    # This precedes all that can answer with a page or a redirect, and all that reads the session.
    "taizhang.web.api.exports.KeyMiddleware",
    "django.middleware.common.CommonMiddleware",
    "django.middleware.csrf.CsrfViewMiddleware",
    # This must run after the CSRF check and before the first query.
    "taizhang.config.requests.overload.OverloadMiddleware",
    "django.contrib.auth.middleware.AuthenticationMiddleware",
    "django.contrib.messages.middleware.MessageMiddleware",
    "django.middleware.clickjacking.XFrameOptionsMiddleware",
    "django_htmx.middleware.HtmxMiddleware",
    "allauth.account.middleware.AccountMiddleware",
    "taizhang.web.ui.requests.english_names.show_english_names",
    "taizhang.web.ui.requests.middleware.sign_out_idle",
    "taizhang.web.access.middleware.require_admin_network",
    "taizhang.web.access.middleware.require_secure_account",
    "taizhang.web.ui.requests.personal_numbers.protect_numbers",
    "taizhang.web.ui.submissions.doubts.DoubtMiddleware",
    "taizhang.web.history.unseen.describe_unseen_changes",
]

# Data. TAIZHANG_ROLE is "owner" for migrating and "app" for serving. The app role may not rewrite a ledger.
DATABASES = {
    "default": database.database_settings(
        HOME, os.environ.get("TAIZHANG_ROLE", "app"), pool=environment.is_on("TAIZHANG_POOL")
    )
}
DEFAULT_AUTO_FIELD = "django.db.models.BigAutoField"
MEDIA_ROOT = HOME / "files"
BACKUP_RECORD = find_backup_record(HOME)
CACHES = {
    # Counters of calls and of wrong codes, which all processes must share.
    "default": {"BACKEND": "taizhang.config.requests.counter_cache.CounterCache", "LOCATION": HOME / "cache"},
    "anonymous": {"BACKEND": "taizhang.config.requests.memory_counters.MemoryCounters"},
    # Caches of slow counts (taizhang/core/cache.py), grants and SQL. Each entry carries the state of the data from
    # which it was read, so none becomes stale.
    **{
        name: {
            "BACKEND": "django.core.cache.backends.locmem.LocMemCache",
            "LOCATION": name,
            "TIMEOUT": None,
            "OPTIONS": {"MAX_ENTRIES": most},
        }
        for name, most in {"counts": 10_000, "grants": 10_000, "shapes": 300}.items()
    },
}
FILE_UPLOAD_HANDLERS = [
    "django.core.files.uploadhandler.MemoryFileUploadHandler",
    "taizhang.config.requests.uploads.EncryptingUploadHandler",
]
FILE_UPLOAD_PERMISSIONS = 0o600
FILE_UPLOAD_DIRECTORY_PERMISSIONS = 0o700
DATA_UPLOAD_MAX_MEMORY_SIZE = 2_621_440  # This limits form fields only. Files are never held in memory whole.
DATA_UPLOAD_MAX_NUMBER_FIELDS = 5000  # The roll of a large branch posts several fields for each person.

# Pages. Our templates are Jinja2; the second engine renders those of libraries.
TEMPLATES = [
    {
        "BACKEND": "django.template.backends.jinja2.Jinja2",
        "DIRS": [PACKAGE / "web" / "templates", *sorted(PACKAGE.glob("modules/*/templates"))],
        "OPTIONS": {
            "environment": "taizhang.web.ui.templating.environment.environment",
            "context_processors": [
                "django.contrib.messages.context_processors.messages",
                "taizhang.web.ui.pages.frame_context",
                "taizhang.web.help.links.help_context",
                "taizhang.web.access.demo_story.story_context",
            ],
        },
    },
    {
        "BACKEND": "django.template.backends.django.DjangoTemplates",
        "APP_DIRS": True,
        "OPTIONS": {
            "context_processors": [
                "django.template.context_processors.request",
                "django.contrib.auth.context_processors.auth",
                "django.contrib.messages.context_processors.messages",
            ]
        },
    },
]
COMPILED_TEMPLATES = HOME / "compiled-templates"
STATIC_URL = "/static/"
STATIC_ROOT = HOME / "static"
STATICFILES_FINDERS = [
    "django.contrib.staticfiles.finders.AppDirectoriesFinder",
    "taizhang.web.ui.assets.GeneratedFileFinder",
]
STORAGES = {
    "default": {"BACKEND": "django.core.files.storage.FileSystemStorage"},
    "staticfiles": {"BACKEND": "taizhang.web.ui.assets.HashedStorage"},
}
WHITENOISE_MANIFEST_STRICT = not DEBUG

# Language and time.
LANGUAGE_CODE = "zh-hans"
LANGUAGES = [("zh-hans", _("Simplified Chinese")), ("zh-hant", _("Traditional Chinese")), ("en", _("English"))]
LOCALE_PATHS = [PACKAGE / "locale"]
TIME_ZONE = "Asia/Shanghai"
USE_TZ = True

# Signing in.
AUTHENTICATION_BACKENDS = ["taizhang.config.signin.Backend"]
PASSWORD_HASHERS = [
    "taizhang.domain.access.hashers.PasswordHasher",
    "taizhang.domain.access.hashers.EarlierHasher",  # Needed until each user has signed in once more.
    "taizhang.domain.access.hashers.CodeHasher",  # Hashes one-time codes.
]
AUTH_PASSWORD_VALIDATORS = [
    {"NAME": "taizhang.domain.access.passwords.LengthValidator"},
    *(
        {"NAME": f"django.contrib.auth.password_validation.{name}Validator"}
        for name in ("UserAttributeSimilarity", "CommonPassword", "NumericPassword")
    ),
    {"NAME": "taizhang.domain.access.passwords.OwnWordsValidator"},
]
PASSWORD_DAYS = environment.password_days()  # None means that passwords never expire.
LOGIN_URL = "account_login"
LOGIN_REDIRECT_URL = "/"
ACCOUNT_ADAPTER = "taizhang.config.signin.AccountAdapter"
ACCOUNT_FORMS = {"change_password": "taizhang.web.access.forms.OwnPasswordForm"}
ACCOUNT_LOGIN_METHODS = {"username"}
ACCOUNT_SIGNUP_FIELDS = ["username*", "password1*", "password2*"]
ACCOUNT_EMAIL_VERIFICATION = "none"
ACCOUNT_LOGOUT_REDIRECT_URL = "account_login"
ACCOUNT_SESSION_REMEMBER = False  # Offices share computers, so closing the browser signs the user out.
# allauth counts wrong one-time codes by account; wrong passwords are counted in taizhang/domain/access/attempts.py.
ACCOUNT_RATE_LIMITS = {"login": "600/m/ip", "login_failed": "60/m/ip,5/15m/key"}
ALLAUTH_TRUSTED_PROXY_COUNT = int(HTTPS)  # Behind a TLS proxy, its X-Forwarded-For header identifies the client.
STAFF_SECOND_FACTOR = environment.staff_second_factor()
MFA_ADAPTER = "taizhang.config.signin.MFAAdapter"
MFA_SUPPORTED_TYPES = ["totp", "recovery_codes"]
MFA_TOTP_ISSUER = "Taizhang"
SOCIALACCOUNT_ADAPTER = "taizhang.web.access.outside.adapter.OutsideAdapter"
SOCIALACCOUNT_PROVIDERS = read_outside_services()  # If empty, no external sign-in service is offered or called.
# This is a separate setting because WeCom verifies the domain before the app has its other settings.
WECOM_DOMAIN_CODE = read_wecom_domain_code()

# Browser security.
IDLE_SECONDS = 60 * environment.idle_minutes()  # The user is signed out after this time without activity.
SESSION_ENGINE = "taizhang.config.requests.sessions"
SESSION_COOKIE_AGE = 12 * 3600  # Seconds. A session ends one working day after signing in, however active the user is.
COOKIE_PREFIX = "__Host-" if HTTPS else ""  # With this prefix, browsers let no other host of the domain set the cookie.
SESSION_COOKIE_NAME = f"{COOKIE_PREFIX}sessionid"
CSRF_COOKIE_NAME = f"{COOKIE_PREFIX}csrftoken"
CSRF_FAILURE_VIEW = "taizhang.web.ui.requests.errors.expired_form"
BROWSER_COOKIE_NAME = f"{COOKIE_PREFIX}browser"  # See taizhang/web/access/lockout.py.
SESSION_COOKIE_SECURE = CSRF_COOKIE_SECURE = SECURE_SSL_REDIRECT = HTTPS
# A monitor on the machine itself speaks plain HTTP, and so may WeCom when it verifies the domain.
SECURE_REDIRECT_EXEMPT = [r"^healthz$", r"^WW_verify_\w+\.txt$"]
SECURE_HSTS_SECONDS = 365 * 24 * 3600 if HTTPS else 0
SECURE_HSTS_INCLUDE_SUBDOMAINS = True
PROXIES = environment.proxies()
ADMIN_NETWORKS = environment.admin_networks()  # If empty, administrators may sign in from anywhere.
SECURE_PROXY_SSL_HEADER = ("HTTP_X_FORWARDED_PROTO", "https") if HTTPS else None
SECURE_REFERRER_POLICY = "same-origin"
X_FRAME_OPTIONS = "DENY"

# Outgoing messages: see docs/developing/add-a-connector.md.
SITE_URL = os.environ.get("TAIZHANG_URL", "").rstrip("/")  # The base address of links in messages.
# The base address on sign-in slips and in QR codes for phones.
PHONE_URL = os.environ.get("TAIZHANG_PHONE_URL", "").rstrip("/")
MAIL_SERVER = {
    "host": os.environ.get("TAIZHANG_EMAIL_HOST", ""),
    "port": environment.email_port(),
    "username": os.environ.get("TAIZHANG_EMAIL_USER", ""),
    "password": os.environ.get("TAIZHANG_EMAIL_PASSWORD", ""),
    "use_tls": environment.email_tls() == "starttls",
    "use_ssl": environment.email_tls() == "ssl",
    "timeout": 10,  # seconds
}
MAILERS = {"default": {"OPTIONS": MAIL_SERVER}} if MAIL_SERVER["host"] else {}  # Without a host, no e-mail is sent.
SILENCED_SYSTEM_CHECKS = ["mail.W001"]  # It warns that there is no mail server.
DEFAULT_FROM_EMAIL = os.environ.get("TAIZHANG_EMAIL_FROM", "taizhang@localhost")
WEBHOOK_PRIVATE = environment.is_on("TAIZHANG_WEBHOOK_PRIVATE")  # Whether webhooks may point into the private network.

AUDIT_SYSLOG = environment.audit_syslog()  # None means that the audit trail is not copied.
LOGGING = {
    "version": 1,
    "disable_existing_loggers": False,
    "formatters": {
        "line": {
            "class": "taizhang.config.logs.LineFormatter",
            "format": "{asctime} {levelname} {name}: {message}",
            "style": "{",
        }
    },
    "filters": {"requests": {"()": "taizhang.config.logs.RequestFilter"}},
    "handlers": {
        "console": {"class": "logging.StreamHandler", "formatter": "line"},
        "nowhere": {"class": "logging.NullHandler"},
    },
    "loggers": {
        "django.request": {"filters": ["requests"]},
        "django.security.csrf": {"filters": ["requests"]},
        # Django's message advises changing a setting. taizhang/web/ui/requests/errors.py gives the right advice.
        "django.security.DisallowedHost": {"handlers": ["nowhere"], "propagate": False},
        "urllib3": {"level": "CRITICAL"},  # urllib3 logs query strings, and WeCom takes its secret in one.
    },
    "root": {"handlers": ["console"], "level": environment.log_level()},
}
