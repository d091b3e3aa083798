"""Ten librdkafka producers each send a record to a topic that is down, half a second into a transaction: undelivered.py SERVERS UP DOWN

Each must be able to abort when the record times out. The program prints "timed out" when all have, and "continued" when all have then
committed another transaction, which needs the topic to be back.
"""

import sys
import time
from concurrent.futures import ThreadPoolExecutor

from confluent_kafka import KafkaError, Producer

PRODUCERS = 10
TIMEOUT_SECONDS = 120

servers, up, down = sys.argv[1:]


def send_until_timeout(number):
    producer = Producer({"bootstrap.servers": servers, "transactional.id": f"undelivered-{number}"})
    producer.init_transactions(TIMEOUT_SECONDS)
    producer.begin_transaction()
    producer.produce(up, b"aborted")
    assert producer.flush(TIMEOUT_SECONDS) == 0
    time.sleep(0.5)  # the input under test: the record's timeout ends that much later than the transaction's
    errors = []
    producer.produce(down, b"aborted", partition=0, on_delivery=lambda error, _: errors.append(error))
    assert producer.flush(TIMEOUT_SECONDS) == 0
    assert errors[0].code() == KafkaError._MSG_TIMED_OUT, errors
    return producer


def abort_and_continue(number):
    producer = send_until_timeout(number)
    timed_out.append(number)
    if len(timed_out) == PRODUCERS:
        print("timed out", flush=True)
    producer.abort_transaction(TIMEOUT_SECONDS)
    producer.begin_transaction()
    producer.produce(up, b"committed")
    producer.commit_transaction(TIMEOUT_SECONDS)


timed_out = []
with ThreadPoolExecutor(PRODUCERS) as pool:
    list(pool.map(abort_and_continue, range(PRODUCERS)))
print("continued")
