"""Validate webhook addresses, so that requests cannot be directed at internal servers."""

import socket
from dataclasses import dataclass
from ipaddress import IPv4Address, IPv6Address, IPv6Network, ip_address
from urllib.parse import urlsplit

from taizhang.kernel.errors import N_, Refused

Address = IPv4Address | IPv6Address
PORTS = {"https": 443, "http": 80}
LONGEST = 300
# A translator may hide any IPv4 address behind these networks (RFC 6052, RFC 8215, and RFC 4291, 2.5.5.1).
TRANSLATED = tuple(IPv6Network(each) for each in ("64:ff9b::/96", "64:ff9b:1::/48", "::/96"))
# Cloud metadata services at addresses that look like any other (Azure, AWS)
SECRET = (ip_address("168.63.129.16"), ip_address("fd00:ec2::254"))


@dataclass(frozen=True, slots=True)
class Target:
    """A validated webhook URL with its resolved IP addresses.

    Connections go only to these addresses, even if the host name later resolves to others.
    """

    host: str
    port: int
    path: str
    addresses: tuple[str, ...]
    secure: bool

    @property
    def address(self) -> str:
        """The first resolved IP address, for a connector that tries only one."""
        return self.addresses[0]

    @property
    def named(self) -> str:
        """The value for the `Host` header. It includes the port only if that is not the default."""
        host = f"[{self.host}]" if ":" in self.host else self.host
        return host if self.port == PORTS["https" if self.secure else "http"] else f"{host}:{self.port}"


def target(url: str, *, private: bool) -> Target:
    """Validate and resolve a webhook URL, refusing one that is malformed, unencrypted or internal.

    `private` allows addresses in the installation's own network. Link-local ones, such as a cloud's metadata service,
    are always refused. Only loopback addresses may be unencrypted.
    """
    host, port, secure, path = _read(url)
    addresses = _resolved(host, port)
    if not addresses:
        raise Refused(
            N_("The server “{host}” could not be found."),
            N_("Check the spelling."),
            code="connectors.no-host",
            host=host,
        )
    if not all(_allowed(address, private) for address in addresses):
        raise Refused(
            N_("“{host}” is in a network that webhooks are not allowed to access."),
            N_(
                "Use an external server, or ask the operator to allow your internal network with "
                "TAIZHANG_WEBHOOK_PRIVATE."
            ),
            code="connectors.inside",
            host=host,
        )
    if not secure and not all(address.is_loopback for address in addresses):
        raise Refused(
            N_("The webhook address must be encrypted."),
            N_("Use an address that starts with https://."),
            code="connectors.plain",
        )
    return Target(host, port, path, tuple(map(str, addresses)), secure)


def _read(url: str) -> tuple[str, int, bool, str]:
    try:
        parts = urlsplit(url)
        port = parts.port or PORTS.get(parts.scheme, 0)
    except ValueError:
        raise _unreadable() from None
    tidy = url.isascii() and url.isprintable() and " " not in url and len(url) <= LONGEST
    if not tidy or parts.scheme not in PORTS or not parts.hostname or "@" in parts.netloc or parts.fragment:
        raise _unreadable()
    path = (parts.path or "/") + (f"?{parts.query}" if parts.query else "")
    return parts.hostname, port, parts.scheme == "https", path


def _unreadable() -> Refused:
    return Refused(
        N_("This is not a valid webhook address."),
        N_("Use the format https://host/path, without a username or password."),
        code="connectors.address",
    )


def _resolved(host: str, port: int) -> list[Address]:
    """Return all IP addresses of `host`, or an empty list if it cannot be resolved."""
    try:
        found = socket.getaddrinfo(host, port, type=socket.SOCK_STREAM)
    except OSError, UnicodeError:
        return []
    return list(dict.fromkeys(_plain(ip_address(str(each[4][0]).partition("%")[0])) for each in found))


def _plain(address: Address) -> Address:
    """Return the IPv4 address inside a mapped or 6to4 IPv6 address, or else `address` unchanged."""
    if isinstance(address, IPv6Address):
        return address.ipv4_mapped or address.sixtofour or address
    return address


def _allowed(address: Address, private: bool) -> bool:
    never = address.is_link_local or address.is_multicast or address.is_unspecified or address in SECRET
    if never or _translated(address):
        return False
    return address.is_global or (private and (address.is_private or address.is_loopback))


def _translated(address: Address) -> bool:
    """Check whether `address` is an IPv6 address that embeds an IPv4 address, as Teredo addresses do."""
    if not isinstance(address, IPv6Address) or address.is_loopback:
        return False
    return address.teredo is not None or any(address in each for each in TRANSLATED)
