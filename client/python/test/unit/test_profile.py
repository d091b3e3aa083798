"""Profiles as people write and save them, and what beats them."""

from __future__ import annotations

import codecs
import os
from pathlib import Path
from random import Random

import pytest

from flotilla import ClientSettings, FlotillaClient, Security, aio

SECRET = "hunter2secret"
LOGIN = f"bootstrap=b:1\ntls=true\nuser=ann\npassword={SECRET}\n"


@pytest.fixture(autouse=True)
def folder(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Path:
    """Gives the folder of profiles in an empty home."""
    for variable in [name for name in os.environ if name.startswith("FLOTILLA_") or name == "XDG_CONFIG_HOME"]:
        monkeypatch.delenv(variable)
    monkeypatch.setenv("HOME", str(tmp_path))
    made = tmp_path / ".config/flotilla"
    made.mkdir(parents=True)
    return made


def read(folder: Path, content: str | bytes, mode: int = 0o600) -> ClientSettings:
    file = folder / "prod.properties"
    file.write_bytes(content.encode() if isinstance(content, str) else content)
    file.chmod(mode)
    return ClientSettings.from_profile("prod")


def saved(random: Random, values: dict[str, str]) -> bytes:
    def blanks() -> str:
        return random.choice(["", "", " ", "\t", "  "])

    lines = [
        f"{blanks()}{random.choice([key, key.upper(), key.title()])}{blanks()}={blanks()}{value}{blanks()}"
        for key, value in values.items()
    ]
    lines += random.choices(["", "  ", "# user=bob", "! tls=false", "  # zoë's \\"], k=random.randrange(5))
    random.shuffle(lines)
    end = random.choice(["\n", "\r\n", "\r"])
    mark, encoding = random.choice(
        [(b"", "utf-8"), (codecs.BOM_UTF8, "utf-8"), (codecs.BOM_UTF16_LE, "utf-16-le"), (codecs.BOM_UTF16_BE, "utf-16-be")]
    )
    return mark + (end.join(lines) + random.choice(["", end])).encode(encoding)


def test_a_profile_means_the_same_however_it_is_saved(folder: Path) -> None:
    for seed in range(300):
        random = Random(seed)
        password = "".join(random.choices("ab=#!:\\\"' é€😀\u2028", k=random.randint(0, 12))).join("<\\")
        values = {"bootstrap": "b1:1, b2:2", "tls.ca.file": "my ca.pem", "user": "zoë", "password": password}

        settings = read(folder, saved(random, values))

        security = Security(ca_file=folder / "my ca.pem", user="zoë", password=password)
        assert settings == ClientSettings("b1:1, b2:2", security=security), f"seed {seed}"


def test_quotation_marks_are_removed_as_a_broker_does(folder: Path) -> None:
    settings = read(folder, "\"bootstrap=a:1,b:2\",,\ntls: 'true'\nuser = \u201creader\u201d\u00a0\npassword=\" a #1 \"")

    assert settings == ClientSettings("a:1,b:2", security=Security(user="reader", password=" a #1 "))


@pytest.mark.parametrize("line", ["bootstrap=a:1 # first", "tls.ca.file=ca.pem # the CA"])
def test_a_comment_after_a_value_is_refused(folder: Path, line: str) -> None:
    with pytest.raises(ValueError, match="in line 2 of .* a line of its own"):
        read(folder, f"tls=true\n{line}")


def test_ambiguous_values_that_work_as_written_are_kept(folder: Path, caplog: pytest.LogCaptureFixture) -> None:
    (folder / "ca #2.pem").touch()

    settings = read(folder, f"bootstrap=a:1,\ntls.ca.file=ca #2.pem\nuser=ann\npassword='{SECRET} #1,")

    assert settings.security == Security(ca_file=folder / "ca #2.pem", user="ann", password=f"'{SECRET} #1,")
    assert "password in line 4" in caplog.text
    assert SECRET not in caplog.text


@pytest.mark.parametrize("user", ["team #1", "james'", "ann,"])
def test_an_ambiguous_user_name_is_kept_with_a_warning(folder: Path, caplog: pytest.LogCaptureFixture, user: str) -> None:
    settings = read(folder, f"bootstrap=a:1\ntls=true\nuser={user}\npassword={SECRET}")

    assert settings.security == Security(user=user, password=SECRET)
    assert "user in line 3" in caplog.text


def test_paths_begin_beside_the_profile_or_at_home(folder: Path, tmp_path: Path) -> None:
    settings = read(folder, "bootstrap=b\ntls.ca.file=/etc/ca.pem\ntls.certificate.file=~/ann.pem\ntls.key.file=keys/ann.key")

    assert settings.security == Security(
        ca_file=Path("/etc/ca.pem"), certificate_file=tmp_path / "ann.pem", key_file=folder / "keys/ann.key"
    )


@pytest.mark.parametrize(("line", "security"), [("", None), ("tls=false", None), ("tls=TRUE", Security())])
def test_tls_is_off_unless_it_is_asked_for(folder: Path, line: str, security: Security | None) -> None:
    assert read(folder, f"bootstrap=b\n{line}").security == security


def test_a_profile_is_found_by_name_or_path(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    file = tmp_path / "flotilla/prod.properties"
    file.parent.mkdir()
    file.write_text("bootstrap=found:1")
    with pytest.raises(ValueError, match=r"cannot read the profile '.*/\.config/flotilla/prod\.properties': No such file"):
        ClientSettings.from_profile("prod")

    monkeypatch.setenv("XDG_CONFIG_HOME", str(tmp_path))

    for name in ("prod", str(file), "~/flotilla/prod.properties"):
        assert aio.FlotillaClient.from_profile(name).settings.bootstrap == "found:1"
    with FlotillaClient.from_profile(file) as client:
        assert client.settings.bootstrap == "found:1"


def test_the_environment_beats_the_file_and_an_argument_both(folder: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("FLOTILLA_BOOTSTRAP", "other:2")
    monkeypatch.setenv("FLOTILLA_USER", "")
    monkeypatch.setenv("FLOTILLA_PASSWORD_FILE", "secret")
    monkeypatch.setenv("FLOTILLA_CLIENT_TLS_CA_FILE", "ca.pem")
    monkeypatch.setenv("FLOTILLA_TLS_KEY_FILE", "of-a-broker.key")

    settings = read(folder, LOGIN.replace("true", "false"))

    here = Path.cwd()
    security = Security(ca_file=here / "ca.pem", user="ann", password_file=here / "secret")
    assert settings == ClientSettings("other:2", security=security)
    assert ClientSettings.from_profile("prod", bootstrap="third:3").bootstrap == "third:3"
    assert aio.FlotillaClient("b:1").settings == ClientSettings("b:1")


def test_the_environment_cannot_send_a_password_in_plain_text(folder: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("FLOTILLA_TLS", "false")

    with pytest.raises(ValueError, match="user in line 3 .* is set without TLS"):
        read(folder, LOGIN)


@pytest.mark.parametrize(
    ("content", "told"),
    [
        (LOGIN + "pasword=x", "line 5 .* unknown key 'pasword', perhaps for password"),
        (LOGIN + f"{SECRET}==", "line 5 .* an unknown key; the keys are bootstrap, tls"),
        (LOGIN + f"password: {SECRET}=", "password in line 4 .* again in line 5"),
        (LOGIN + SECRET, "line 5 .* has no '='"),
        (LOGIN + f"PASSWORD={SECRET}", "password in line 4 .* again in line 5"),
        (LOGIN + "password.file=p", "both password in line 4 .* and password.file in line 5"),
        (LOGIN + "tls.ca.file=", "tls.ca.file in line 5 .* no value"),
        (LOGIN + "tls.certificate.file=c", "line 5 .* set tls.key.file too"),
        (LOGIN + "tls.key.file=k", "line 5 .* set tls.certificate.file too"),
        (LOGIN.replace("true", "yes"), "tls in line 2 .* 'yes'; write true or false"),
        (LOGIN.replace("true", "false") + "tls.ca.file=c", "line 2 .* is false, but tls.ca.file in line 5"),
        (LOGIN.replace("tls=true", ""), "user in line 3 .* without TLS"),
        (LOGIN.replace("user=ann", ""), "password in line 4 .* set user too"),
        (LOGIN.replace("ann", f"ann:{SECRET}"), "user has a colon"),
        (LOGIN.replace("password=", "#"), "user in line 3 .* set password.file or password too"),
        (LOGIN.replace("b:1", "http://b:1"), "bootstrap in line 1 .* is a URL"),
        (LOGIN.replace("b:1", ","), "bootstrap in line 1 .* names no broker"),
        (LOGIN.replace("bootstrap=b:1", ""), "names no broker; add a line"),
        ((LOGIN + "tls.ca.file=zoë").encode("latin-1"), "line 5 .* save it as UTF-8"),
    ],
)
def test_a_mistake_is_named_with_its_place_and_without_the_password(folder: Path, content: str | bytes, told: str) -> None:
    with pytest.raises(ValueError, match=told) as refused:
        read(folder, content)

    assert "prod.properties" in str(refused.value)
    assert SECRET not in str(refused.value)


def test_a_password_that_others_can_read_is_a_warning(folder: Path, caplog: pytest.LogCaptureFixture) -> None:
    read(folder, LOGIN)
    read(folder, "bootstrap=b", 0o644)
    assert caplog.messages == []

    read(folder, LOGIN, 0o640)

    assert f"chmod 600 {folder}/prod.properties" in caplog.text
