"""How passwords and one-time codes are hashed."""

from base64 import b64encode

from cryptography.hazmat.primitives.hashes import SHA256
from cryptography.hazmat.primitives.kdf.pbkdf2 import PBKDF2HMAC
from django.contrib.auth.hashers import PBKDF2PasswordHasher
from django.utils.encoding import force_bytes


class PasswordHasher(PBKDF2PasswordHasher):
    """Django's default hash, byte for byte, calculated by the OpenSSL that comes with the library cryptography.

    Python's hashlib uses the system's OpenSSL, which takes three times as long on Debian 12.
    """

    def encode(self, password: str, salt: str, iterations: int | None = None) -> str:
        """Return the hash in Django's format."""
        if password is None or not salt or "$" in salt:
            return super().encode(password, salt, iterations)  # It raises the error that fits.
        iterations = iterations or self.iterations
        key = PBKDF2HMAC(SHA256(), SHA256.digest_size, force_bytes(salt), iterations).derive(force_bytes(password))
        return f"{self.algorithm}${iterations}${salt}${b64encode(key).decode('ascii')}"


class CodeHasher(PBKDF2PasswordHasher):
    """A fast hasher for random secrets, which no word list contains: a thousand are hashed within seconds.

    The password that a person chooses afterwards is hashed normally.
    """

    algorithm = "pbkdf2_sha256_code"
    iterations = 10_000
