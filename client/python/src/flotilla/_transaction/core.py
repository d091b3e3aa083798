"""Begins and ends the transactions of one producer."""

from __future__ import annotations

import asyncio
import logging

from flotilla._group.polled import Polled
from flotilla._producer.core import ProducerCore
from flotilla._transaction.calls import TransactionCalls
from flotilla._transaction.ongoing import OngoingTransaction
from flotilla._transport.failure import refusal
from flotilla._transport.tasks import Tasks
from flotilla.errors import ErrorCode, LogException, Refused

_LOG = logging.getLogger("flotilla.transaction")

_REPEAT_SECONDS = 0.05
"""A send that was blocked when its transaction ended adds its record later, so the producer is told again this often."""


class TransactionCore:
    """Confined to its event loop. An end runs as a task of its own, so it is completed even if its caller is cancelled."""

    def __init__(self, coordinator: TransactionCalls, producer: ProducerCore) -> None:
        self._coordinator = coordinator
        self._producer = producer
        self._tasks = Tasks()
        self._ending: asyncio.Task[None] | None = None
        self._may_have_committed = False

    async def begin(self) -> OngoingTransaction:
        if self._ending is not None:
            await asyncio.wait({self._ending})
        try:
            await self._coordinator.prepare()
        except LogException as failure:
            raise _with_outcome(failure.code, failure, "aborted") from failure
        return OngoingTransaction()

    async def end(self, transaction: OngoingTransaction, commit: bool, polled: Polled | None) -> None:
        """Rewinds the poll unless the transaction commits. Raises LogException only for a commit."""
        if commit and polled is not None:
            transaction.add(polled.commits)
        transaction.close()
        self._ending = self._tasks.start(self._end(transaction, commit, polled))
        await asyncio.shield(self._ending)

    async def _end(self, transaction: OngoingTransaction, commit: bool, polled: Polled | None) -> None:
        self._may_have_committed = False
        committed = False
        try:
            if transaction.is_written and commit:
                await self._flush(transaction)
                await self._commit()
                committed = True
            elif transaction.is_written:
                await self._abort(transaction)
        finally:
            if polled is not None and not committed:
                polled.rewind(self._may_have_committed)

    async def _flush(self, transaction: OngoingTransaction) -> None:
        failure = await self._store(transaction)
        if failure is None:
            await self._release(transaction)
            return
        # If the abort succeeds, the epoch was raised by a timeout and not by another producer.
        timed_out = await self._abort(transaction) and failure.code is ErrorCode.PRODUCER_FENCED
        raise _with_outcome(ErrorCode.TRANSACTION_ABORTABLE if timed_out else failure.code, failure, "aborted") from failure

    async def _store(self, transaction: OngoingTransaction) -> LogException | None:
        self._producer.flush_soon()
        try:
            for commit in transaction.commits:
                await self._coordinator.stage(commit)
        except LogException as failure:
            return failure
        await transaction.settled.wait()
        return transaction.failure

    async def _release(self, transaction: OngoingTransaction) -> None:
        """Fails what the transaction has not stored, or a record could end up in the next one."""
        self._producer.end_transaction()
        await asyncio.sleep(0)  # lets the callbacks of the failed records run
        while transaction.has_pending:
            await asyncio.sleep(_REPEAT_SECONDS)
            self._producer.end_transaction()

    async def _commit(self) -> None:
        self._may_have_committed = True
        try:
            self._may_have_committed = await self._coordinator.end(commit=True)
        except LogException as failure:
            raise _with_outcome(failure.code, failure, "unknown") from failure
        if not self._may_have_committed:
            raise Refused(
                ErrorCode.TRANSACTION_ABORTABLE,
                "the transaction was aborted by its timeout or by an operator; run it again, or raise the timeout",
                {"outcome": "aborted"},
            )

    async def _abort(self, transaction: OngoingTransaction) -> bool:
        """Returns whether the coordinator has confirmed the abort. If not, the transaction cannot commit either."""
        await self._release(transaction)
        try:
            await self._coordinator.end(commit=False)
        except LogException as failure:
            _LOG.warning("abort was not confirmed transactional_id=%r cause=%s", self._coordinator.transactional_id, failure)
            return False
        return True

    async def close(self) -> None:
        await self._tasks.close()


def _with_outcome(code: ErrorCode, cause: LogException, outcome: str) -> LogException:
    result = "may or may not have committed" if outcome == "unknown" else "is aborted"
    return refusal(code, f"the transaction {result}: {cause.message}", cause.details | {"outcome": outcome})
