"""One producer's calls to the transaction coordinator, and the epoch that they have given it."""

from __future__ import annotations

from flotilla._group.coordinator import CoordinatorCalls
from flotilla._producer.window import ProducerIdentity
from flotilla._transport import methods
from flotilla.errors import ErrorCode, LogException
from flotilla.transaction_settings import TransactionSettings
from flotilla.v1 import transaction_service_pb2 as wire
from flotilla.v1.group_service_pb2 import CommitOffsetsRequest


class TransactionCalls:
    """Confined to its event loop; one call at a time."""

    def __init__(self, settings: TransactionSettings, calls: CoordinatorCalls) -> None:
        self._settings = settings
        self._calls = calls
        self._timeout = settings.producer.delivery_timeout
        self._producer = wire.TransactionalProducerId()
        self._unanswered: bool | None = None
        """Whether the end without a response is a commit; None if every end has had one."""

    @property
    def transactional_id(self) -> str:
        return self._settings.id

    @property
    def identity(self) -> ProducerIdentity:
        return ProducerIdentity(self._producer.producer_id, self._producer.producer_epoch, transactional=True)

    async def prepare(self) -> None:
        """Takes over the id, once. Later calls repeat an end that had no response, since it may have changed the epoch."""
        if not self._producer.transactional_id:
            request = wire.InitTransactionsRequest(transactional_id=self._settings.id)
            request.timeout.FromMilliseconds(round(self._settings.timeout * 1000))
            self._producer = (await self._calls.ask(methods.INIT_TRANSACTIONS, request)).producer
        elif self._unanswered is not None:
            await self.end(self._unanswered)

    async def stage(self, commit: CommitOffsetsRequest) -> None:
        request = wire.StageOffsetsRequest(producer=self._producer, commit=commit)
        await self._calls.ask(methods.STAGE_OFFSETS, request, self._timeout)

    async def end(self, commit: bool) -> bool:
        """Returns whether the transaction has committed. It has not if the coordinator has aborted it before. Raises
        LogException if the outcome is not known."""
        self._unanswered = commit
        request = wire.EndTransactionRequest(producer=self._producer, commit=commit)
        try:
            self._producer = (await self._calls.ask(methods.END_TRANSACTION, request, self._timeout)).producer
        except LogException as refused:
            if commit and refused.code is ErrorCode.INVALID_TRANSACTION_STATE:
                return await self.end(commit=False)
            raise
        self._unanswered = None
        return commit
