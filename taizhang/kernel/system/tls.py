"""The TLS settings of connections to mail servers, webhooks and sign-in services."""

import ssl


def build_client_context() -> ssl.SSLContext:
    """Build a context that checks the chain and the host name, and accepts certificates that lack optional parts.

    Python's strict default also demands extensions such as the key usage, which a county's own authority often omits.
    """
    context = ssl.create_default_context()
    context.verify_flags &= ~ssl.VERIFY_X509_STRICT
    return context
