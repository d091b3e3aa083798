"""Settings and files of a login that cannot work are named when they are given."""

from __future__ import annotations

from base64 import b64decode
from pathlib import Path
from typing import Any

import pytest

from certificates import Authority, openssl
from flotilla import ClientSettings, Security
from flotilla._security.credentials import Credentials

SECRET = "hunter2secret"


@pytest.fixture(scope="module")
def authority(tmp_path_factory: pytest.TempPathFactory) -> Authority:
    return Authority(tmp_path_factory.mktemp("certificates"), "ours")


def test_settings_do_not_show_the_password() -> None:
    shown = repr(ClientSettings("b", security=Security(user="ann", password=SECRET)))

    assert "user='ann'" in shown and SECRET not in shown


@pytest.mark.parametrize(
    ("given", "told"),
    [
        ({"user": "ann"}, "'ann' has no password"),
        ({"password": SECRET}, "without a user"),
        ({"user": "ann", "password": ""}, "password is empty"),
        ({"user": "ann", "password": SECRET.encode()}, "password is bytes"),
        ({"user": "ann", "password": SECRET, "password_file": "p"}, "keep one"),
        ({"certificate_file": "c"}, "only one of certificate_file and key_file"),
        ({"certificate_file": "c", "key_file": SECRET.encode()}, "key_file is bytes"),
    ],
)
def test_half_a_login_is_refused(given: dict[str, Any], told: str) -> None:
    with pytest.raises((TypeError, ValueError), match=told) as refused:
        Security(**given)

    assert SECRET not in str(refused.value)


@pytest.mark.parametrize("encoding", ["utf-8", "utf-8-sig", "utf-16"])
def test_files_are_read_as_editors_save_them(
    authority: Authority, tmp_path: Path, encoding: str, caplog: pytest.LogCaptureFixture
) -> None:
    password_file, ca_file = tmp_path / "password", tmp_path / "ca.pem"
    password_file.write_text("pä: ss\nsecond line\n", encoding, newline="\r\n")
    password_file.chmod(0o644)
    ca_file.write_text(f"subject=Zoë\n{authority.file.read_text()}\n", encoding, newline="\r\n")

    credentials = Credentials(Security(ca_file=ca_file, user="ann", password_file=password_file))

    ((name, value),) = credentials.login
    assert (name, b64decode(value.removeprefix("Basic ")).decode()) == ("authorization", "ann:pä: ss")
    assert len(credentials.context.get_ca_certs()) == 1
    assert f"chmod 600 {password_file}" in caplog.text


def test_a_file_that_cannot_work_is_named(authority: Authority, tmp_path: Path) -> None:
    ann, bob = authority.sign("ann"), authority.sign("bob")
    locked, empty, damaged = tmp_path / "locked.key", tmp_path / "empty", tmp_path / "damaged.pem"
    openssl("pkcs8", "-topk8", "-in", ann.key, "-passout", "pass:phrase", "-out", locked)
    empty.write_text("\n")
    damaged.write_text("-----BEGIN CERTIFICATE-----\nAAAA\n-----END CERTIFICATE-----\n")
    ours = authority.file

    for security, told in [
        (Security(ca_file=tmp_path / "missing.pem"), "missing.pem': No such file"),
        (Security(ca_file=ann.key), "ann.key' has no certificate"),
        (Security(ca_file=damaged), "damaged.pem' has a damaged certificate"),
        (Security(ca_file=ours, certificate_file=ann.certificate, key_file=bob.key), "bob.key' does not hold .*ann.pem"),
        (Security(ca_file=ours, certificate_file=ann.certificate, key_file=locked), "locked.key' has a passphrase"),
        (Security(ca_file=ours, user="ann", password_file=empty), "empty' is empty"),
    ]:
        with pytest.raises(ValueError, match=told):
            Credentials(security)
