"""Certificates for tests, made by the command openssl."""

from __future__ import annotations

import subprocess
from pathlib import Path
from typing import NamedTuple

_NEW_KEY = ("-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:P-256", "-nodes")


class Signed(NamedTuple):
    certificate: Path
    key: Path


class Authority:
    """Keeps its own files, and those that it signs, in a folder."""

    def __init__(self, folder: Path, name: str) -> None:
        self._folder = folder
        self.file = folder / f"{name}.pem"
        self._key = folder / f"{name}.key"
        openssl("req", "-x509", *_NEW_KEY, "-subj", f"/CN={name}", "-keyout", self._key, "-out", self.file)

    def sign(self, name: str, hosts: str = "IP:127.0.0.1", days: int = 2) -> Signed:
        """One of -1 days has expired."""
        made = Signed(self._folder / f"{name}.pem", self._folder / f"{name}.key")
        request = self._folder / f"{name}.csr"
        names = ("-subj", f"/CN={name}", "-addext", f"subjectAltName={hosts}")
        openssl("req", "-new", *_NEW_KEY, *names, "-keyout", made.key, "-out", request)
        signer = ("-CA", self.file, "-CAkey", self._key, "-copy_extensions", "copy")
        openssl("x509", "-req", "-in", request, *signer, "-days", str(days), "-out", made.certificate)
        return made


def openssl(*arguments: str | Path) -> None:
    subprocess.run(["openssl", *arguments], check=True, capture_output=True, timeout=60)
