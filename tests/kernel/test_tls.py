"""A county's own authority is trusted although its certificates lack optional parts, but only for its own hosts."""

import ssl
from datetime import UTC, datetime

import pytest
from cryptography import x509
from cryptography.hazmat.primitives import hashes, serialization
from cryptography.hazmat.primitives.asymmetric import ec

from taizhang.kernel.system.tls import build_client_context

HOST = "mail.county.example"
PEM = serialization.Encoding.PEM


def sign(name: str, key, extension) -> bytes:
    subject, issuer = (x509.Name.from_rfc4514_string(f"CN={each}") for each in (name, "County"))
    years = datetime(2000, 1, 1, tzinfo=UTC), datetime(2100, 1, 1, tzinfo=UTC)
    builder = x509.CertificateBuilder(issuer, subject, key.public_key(), len(name), *years)
    return builder.add_extension(extension, critical=False).sign(key, hashes.SHA256()).public_bytes(PEM)


def shake_hands(client: ssl.SSLContext, server: ssl.SSLContext, host: str) -> None:
    up, down = ssl.MemoryBIO(), ssl.MemoryBIO()
    caller = client.wrap_bio(down, up, server_hostname=host)
    for side in (caller, server.wrap_bio(up, down, server_side=True)):
        with pytest.raises(ssl.SSLWantReadError):
            side.do_handshake()
    caller.do_handshake()


def test_a_plain_authority_is_accepted_for_its_host_only(tmp_path, monkeypatch):
    key = ec.generate_private_key(ec.SECP256R1())
    secret = key.private_bytes(PEM, serialization.PrivateFormat.PKCS8, serialization.NoEncryption())
    (tmp_path / "server.pem").write_bytes(secret + sign(HOST, key, x509.SubjectAlternativeName([x509.DNSName(HOST)])))
    (tmp_path / "authority.pem").write_bytes(sign("County", key, x509.BasicConstraints(ca=True, path_length=None)))
    server = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    server.load_cert_chain(tmp_path / "server.pem")
    unaware = build_client_context()

    monkeypatch.setenv("SSL_CERT_FILE", str(tmp_path / "authority.pem"))
    shake_hands(build_client_context(), server, HOST)
    for client, host in ((unaware, HOST), (ssl.create_default_context(), HOST), (build_client_context(), "b.example")):
        with pytest.raises(ssl.SSLCertVerificationError):
            shake_hands(client, server, host)
