#!/usr/bin/python3
"""Bank accounts by event sourcing: the topic `account-events` is the only store, and the balances are computed from it.

Each line of stdin is a command: `deposit ACCOUNT AMOUNT`, `withdraw ACCOUNT AMOUNT` or `balance ACCOUNT`. The program reads the
partition to its end, decides, and appends the event on the condition that the partition still ends there. If another instance
was faster, it reads the new events and decides again. No account is overdrawn, however many instances run.

After a restart or a crash, the program reads all events again, so the topic needs `retention.ms=-1`. A command whose result was not
printed took effect either once or not at all. To repeat such a command safely, give each command an id, store it in the event, and
skip the ids that the partition has.

    echo 'deposit alice 100' | client/examples/python/run accounts 127.0.0.1:9094
"""

from __future__ import annotations

import argparse
import re
import sys
from collections import Counter

from flotilla import Consumer, EndOffsetMismatch, FlotillaClient, ProducerRecord, TopicPartition

EVENTS = TopicPartition("account-events", 0)
SIGNS = {"deposited": 1, "withdrawn": -1}


class Accounts:
    """The balances as of the consumer's position."""

    def __init__(self, client: FlotillaClient, consumer: Consumer) -> None:
        self._client = client
        self._consumer = consumer
        self._balances: Counter[str] = Counter()
        consumer.assign([EVENTS], 0)  # not "earliest": if events were deleted, failing is better than a wrong balance

    def execute(self, command: str) -> str:
        """Returns the outcome, the account and its balance."""
        match command.split():
            case ["balance", account]:
                self._read_to(self._end_offset())
                return f"balance {account} {self._balances[account]}"
            case ["deposit" | "withdraw" as verb, account, amount] if re.fullmatch("[1-9][0-9]{0,8}", amount):
                return self._change(account, "deposited" if verb == "deposit" else "withdrawn", int(amount))
        return "invalid: write deposit ACCOUNT AMOUNT, withdraw ACCOUNT AMOUNT or balance ACCOUNT"

    def _change(self, account: str, event: str, amount: int) -> str:
        end = self._end_offset()
        while True:  # an append fails only because another one succeeded
            position = self._read_to(end)
            balance = self._balances[account] + SIGNS[event] * amount
            if balance < 0:
                return f"rejected {account} {self._balances[account]}"
            try:
                self._client.append_at(EVENTS, position, [ProducerRecord(EVENTS.topic, f"{event} {amount}", key=account)])
                return f"accepted {account} {balance}"  # the event is applied when it is read, like any other
            except EndOffsetMismatch as mismatch:
                end = mismatch.end_offset

    def _end_offset(self) -> int:
        return self._consumer.end_offsets([EVENTS])[EVENTS]

    def _read_to(self, end: int) -> int:
        """Applies the events before `end` and perhaps later ones, and returns the offset after them."""
        while (position := self._consumer.position(EVENTS)) < end:
            for record in self._consumer.poll(timeout=1):
                event, amount = (record.value or b"").decode().split()
                self._balances[(record.key or b"").decode()] += SIGNS[event] * int(amount)
        return position


def main() -> None:
    arguments = argparse.ArgumentParser(description="executes the commands on stdin; the topic account-events must exist")
    arguments.add_argument("bootstrap", metavar="HOST:PORT,...", help="the bootstrap brokers")
    with FlotillaClient(arguments.parse_args().bootstrap) as client, client.consumer() as consumer:
        accounts = Accounts(client, consumer)
        for command in sys.stdin:
            print(accounts.execute(command), flush=True)


if __name__ == "__main__":
    try:
        main()
    except KeyboardInterrupt:
        sys.exit(130)
