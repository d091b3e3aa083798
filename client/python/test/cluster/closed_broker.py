"""One broker with security=required in a process of its own, set up by the commands that operators use."""

from __future__ import annotations

import os
import subprocess
from pathlib import Path

from brokers import FLOTILLA, free_port
from flotilla import Security

_COMMAND_SECONDS_MAX = 120


class ClosedBroker:
    """Starts at once, and whoever makes it closes it. The user ann has a certificate, with a profile beside it."""

    def __init__(self, folder: Path) -> None:
        self.address = f"127.0.0.1:{free_port()}"
        self.authority = folder / "tls/ca.pem"
        self.profile_of_ann = folder / "tls/user-ann/profile.properties"
        self.log = folder / "broker.log"
        own = folder / "tls/broker-1"
        self.as_broker = Security(ca_file=self.authority, certificate_file=own / "broker.pem", key_file=own / "broker.key")
        """A login that may do everything."""
        self._settings = folder / "broker.properties"
        _run("cert", "create", "1=127.0.0.1", "--user", "ann", "--directory", folder / "tls")
        self._settings.write_text(
            "node.id=1\n"
            f"data.dir={folder / 'data'}\n"
            f"cluster.seeds=1@{self.address}\n"
            f"listeners=GRPC://{self.address},INTERNAL://127.0.0.1:{free_port()}\n"
            "replicas.max=100\n" + (own / "tls.properties").read_text()
        )
        with self.log.open("wb") as log:
            self._process = subprocess.Popen(
                [FLOTILLA, "broker", "start", "--config", self._settings],
                stdin=subprocess.DEVNULL,
                stdout=log,
                stderr=log,
                env=os.environ | {"FLOTILLA_HEAP": "300m", "FLOTILLA_JAVA_OPTS": "-XX:TieredStopAtLevel=1"},
                start_new_session=True,  # Ctrl-C at the tests shall not reach it
            )

    def administer(self, *arguments: str | Path) -> None:
        """Runs a command that logs in with the broker's own certificate."""
        _run(*arguments, "--broker", self._settings)

    def close(self) -> None:
        self._process.kill()
        self._process.wait(_COMMAND_SECONDS_MAX)


def _run(*arguments: str | Path) -> None:
    subprocess.run([FLOTILLA, *arguments], stdin=subprocess.DEVNULL, check=True, timeout=_COMMAND_SECONDS_MAX)
