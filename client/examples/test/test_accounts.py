"""Accounts that several instances change at once, one of which is killed: no account is overdrawn."""

from __future__ import annotations

import re
import subprocess
from collections.abc import Iterator
from contextlib import ExitStack, contextmanager
from pathlib import Path

import pytest
from brokers import Brokers

from flotilla import FlotillaClient, NewTopic, TopicPartition

EXAMPLES = Path(__file__).parents[1]
EVENTS = TopicPartition("account-events", 0)
SECONDS_MAX = 120
DEPOSIT = 100

pytestmark = pytest.mark.usefixtures("events")


@pytest.fixture
def events(client: FlotillaClient, without_topics: None) -> None:
    client.admin().create_topic(NewTopic(EVENTS.topic, 1, 3, {"retention.ms": "-1"}))


@contextmanager
def instance(language: str, brokers: Brokers) -> Iterator[subprocess.Popen[str]]:
    command = [str(EXAMPLES / language / "run"), "accounts", brokers.bootstrap]
    with subprocess.Popen(command, stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True) as program:
        try:
            yield program
        finally:
            program.kill()


def run(language: str, brokers: Brokers, commands: str) -> str:
    with instance(language, brokers) as program:
        output, _ = program.communicate(commands, SECONDS_MAX)
        assert program.returncode == 0
        return output


def send(program: subprocess.Popen[str], commands: str) -> None:
    assert program.stdin
    program.stdin.write(commands)
    program.stdin.flush()


def results(program: subprocess.Popen[str], count: int) -> list[str]:
    assert program.stdout
    return [program.stdout.readline().strip() for _ in range(count)]


def test_the_commands_of_the_readme_print_what_it_shows(language: str, brokers: Brokers) -> None:
    shown = re.search(r"printf '(.*)' \| \S+ accounts \S+\n```\n\n```\n([^`]*)```", (EXAMPLES / "README.md").read_text("utf-8"))
    assert shown

    assert run(language, brokers, shown[1].replace("\\n", "\n")) == shown[2]
    assert re.fullmatch("(invalid: .*\n){2}balance alice 30\n", run(language, brokers, "withdraw alice -5\n\nbalance alice\n"))


def test_racing_withdrawals_do_not_overdraw(language: str, brokers: Brokers, client: FlotillaClient) -> None:
    run(language, brokers, f"deposit alice {DEPOSIT}\n")
    with ExitStack() as stack:
        programs = doomed, *survivors = [stack.enter_context(instance(language, brokers)) for _ in range(3)]
        for program in programs:
            send(program, "balance alice\n")
            assert results(program, 1) == [f"balance alice {DEPOSIT}"]

        for program in programs:
            send(program, "withdraw alice 1\n" * DEPOSIT)
        printed = results(doomed, 5)
        doomed.kill()
        for program in survivors:
            printed += results(program, DEPOSIT)

    accepted = [line for line in printed if line.startswith("accepted alice ")]
    assert len(set(accepted)) == len(accepted), "no two withdrawals were decided on the same balance"
    assert set(printed) - set(accepted) == {"rejected alice 0"}
    assert client.admin().list_offsets({EVENTS: "end"}) == {EVENTS: 1 + DEPOSIT}
    assert run(language, brokers, "balance alice\n") == "balance alice 0\n"
