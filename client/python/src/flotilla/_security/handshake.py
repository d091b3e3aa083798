"""Finds out why TLS with a broker fails, by handshakes of its own. They block, and no request or password follows them."""

from __future__ import annotations

import socket
import ssl
import time
from collections.abc import Iterator
from contextlib import contextmanager
from typing import Any, NamedTuple

from flotilla._security.credentials import Credentials
from flotilla.types import BrokerAddress

# OpenSSL's X509_V_ERR_ codes, and a flag of its that the ssl module has no name for.
_NOT_YET_VALID, _EXPIRED = 9, 10
_OTHER_HOST = (62, 64)
_UNKNOWN_AUTHORITY = (2, 7, 18, 19, 20, 21)
_NO_CHECK_TIME = 0x200000

_NO_TLS = ("WRONG_VERSION_NUMBER", "RECORD_LAYER_FAILURE", "PACKET_LENGTH_TOO_LONG")
"""What the versions of OpenSSL make of an answer in plain text."""

_UNTOLD = "what it does not tell"


class Finding(NamedTuple):
    """Why the handshake fails; `is_of_certificate` if that lasts until somebody changes a certificate or the settings."""

    message: str
    is_of_certificate: bool


class _Certificate(NamedTuple):
    """What a broker's certificate says, as it is put into messages."""

    issuer: str = _UNTOLD
    hosts: str = _UNTOLD
    not_before: str = _UNTOLD
    not_after: str = _UNTOLD


class Handshake:
    """Makes three connections to the broker at most, all within `timeout` seconds."""

    def __init__(self, broker: BrokerAddress, credentials: Credentials, timeout: float) -> None:
        self._broker = broker
        self._context = credentials.context
        self._security = credentials.security
        self._deadline = time.monotonic() + timeout

    def finding(self) -> Finding | None:
        """Gives None if the handshake works, or fails for a reason that is not of TLS."""
        try:
            with self._connected(self._context) as connection:
                if self._security.certificate_file is not None:
                    connection.recv(1)  # with TLS 1.3 a refusal of our certificate comes behind the handshake
        except ssl.SSLCertVerificationError as distrusted:
            return Finding(self._distrusted(distrusted), True)
        except ssl.SSLError as failure:
            return self._of_alert(getattr(failure, "reason", None) or "")
        except (OSError, ValueError):  # the latter for a host that is no name to TLS
            return None
        return None

    def _of_alert(self, reason: str) -> Finding | None:
        if reason in _NO_TLS:
            return Finding(
                f"broker {self._broker} speaks plain text, and this client TLS; give the broker security=optional or "
                "security=required, or take TLS out of the client's settings",
                False,
            )
        ours = self._security.certificate_file
        if ours is not None and "ALERT" in reason and ("CERTIFICATE" in reason or "UNKNOWN_CA" in reason):
            return Finding(
                f"broker {self._broker} does not accept the certificate in {str(ours)!r} ({reason}); use one that has not "
                "expired and is signed by an authority in the broker's tls.clients.ca.file",
                True,
            )
        return None

    def _distrusted(self, failure: ssl.SSLCertVerificationError) -> str:
        shown = self._certificate()
        start = f"the certificate of broker {self._broker}"
        if failure.verify_code in _OTHER_HOST:
            return (
                f"{start} is for {shown.hosts}, not for {self._broker.host!r}; call the broker by a name that it has, or give "
                "it a certificate for this one"
            )
        if failure.verify_code in (_NOT_YET_VALID, _EXPIRED):
            state = "has expired" if failure.verify_code == _EXPIRED else "is not valid yet"
            now = time.strftime("%b %d %H:%M:%S %Y GMT", time.gmtime())
            return (
                f"{start}, or of its authority, {state}: the broker's is valid from {shown.not_before} to {shown.not_after}, "
                f"and here it is {now}; renew the certificate, or set the clock"
            )
        file = self._security.ca_file
        trusted = "the system's authorities" if file is None else f"the authorities in {str(file)!r}"
        if failure.verify_code in _UNKNOWN_AUTHORITY:
            return (
                f"{start} is signed by {shown.issuer}, and this client trusts {trusted} only; set tls.ca.file, or ca_file of "
                "Security, to the ca.pem of that cluster"
            )
        return f"{start}, signed by {shown.issuer}, is not accepted by {trusted}: {failure.verify_message}; give it another one"

    def _certificate(self) -> _Certificate:
        """The ssl module decodes only certificates that it trusts: one handshake fetches it, and the next trusts just that."""
        context = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
        context.set_alpn_protocols(["h2"])
        context.check_hostname = False
        context.verify_mode = ssl.CERT_NONE
        try:
            with self._connected(context) as connection:
                context.load_verify_locations(cadata=connection.getpeercert(binary_form=True) or b"")
            context.verify_mode = ssl.CERT_REQUIRED
            context.verify_flags |= ssl.VERIFY_X509_PARTIAL_CHAIN | _NO_CHECK_TIME
            with self._connected(context) as connection:
                return _described(connection.getpeercert())
        except (OSError, ValueError):
            return _Certificate()

    @contextmanager
    def _connected(self, context: ssl.SSLContext) -> Iterator[ssl.SSLSocket]:
        with socket.create_connection((self._broker.host, self._broker.port), self._left()) as plain:
            plain.settimeout(self._left())
            with context.wrap_socket(plain, server_hostname=self._broker.host) as connection:
                connection.settimeout(self._left())
                yield connection

    def _left(self) -> float:
        return max(0.001, self._deadline - time.monotonic())


def _described(told: Any) -> _Certificate:
    issuer = ", ".join(value for part in told.get("issuer", ()) for _, value in part)
    hosts = [repr(name) for kind, name in told.get("subjectAltName", ()) if kind in ("DNS", "IP Address")]
    return _Certificate(repr(issuer), ", ".join(hosts) or "no host", told["notBefore"], told["notAfter"])
