"""Transactions. No public API.

`TransactionCore` runs one `OngoingTransaction` after the other on a `ProducerCore`. `TransactionCalls` makes the calls to
the coordinator, and holds the epoch that names the current transaction.
"""
