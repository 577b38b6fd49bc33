"""Why a service did not confirm an identity. The texts go to the log, so they hold no secret, code or token."""

from allauth.socialaccount.providers.base import ProviderException


class ServiceError(ProviderException):  # type: ignore[misc]  # allauth ships no types
    """The service cannot be reached, refuses, or gives an answer that cannot be trusted."""


class OtherCompany(ServiceError):
    """The person does not belong to the configured company."""
