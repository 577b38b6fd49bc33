"""The code without which nobody sets up an empty installation; `taizhang serve` prints it for the operator."""

import hmac
from pathlib import Path

import psycopg
from psycopg import sql

from taizhang.config.data_folder import load_key
from taizhang.config.messages import format_message
from taizhang.config.postgres import database
from taizhang.kernel.errors import N_

# 64 bits, as four groups of four characters.
CODE_BYTES = 8
GROUP_BYTES = 2


def derive_setup_code(folder: Path) -> str:
    """Return the code of this installation and schema: all processes agree on it, and nothing has to be stored."""
    digest = hmac.digest(load_key(folder, "secret"), f"setup {database.schema_name()}".encode(), "sha256")
    return digest[:CODE_BYTES].hex("-", GROUP_BYTES)


def describe_setup(folder: Path) -> str:
    """Return the sentence that names the code; "" once there is an account, when the code opens nothing."""
    accounts = sql.Identifier(database.schema_name(), "access_account")
    with psycopg.connect(database.database_url(folder, "app")) as connection:
        if connection.execute(sql.SQL("SELECT 1 FROM {} LIMIT 1").format(accounts)).fetchone():
            return ""
    sentence = N_("Nobody has an account yet. Open /setup/ and enter this setup code: {code}")
    return format_message(sentence, code=derive_setup_code(folder))
