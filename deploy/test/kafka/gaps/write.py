"""Writes committed and aborted transactions, slowly enough for a mirror to copy each marker alone. The last one is aborted."""

import random
import sys
import time

import confluent_kafka

# Whether it is committed, and the sizes of its records. A large one makes the broker send from its files.
TRANSACTIONS = [(False, [1]), (True, [1, 1]), (False, [1]), (True, [100_000]), (False, [1]), (False, [1]), (True, [1]), (False, [1])]

servers, topic = sys.argv[1:]
producer = confluent_kafka.Producer({"bootstrap.servers": servers, "transactional.id": topic})
producer.init_transactions(30)
for commit, sizes in TRANSACTIONS:
    producer.begin_transaction()
    for size in sizes:
        producer.produce(topic, random.randbytes(size), partition=0)
    assert producer.flush(30) == 0
    (producer.commit_transaction if commit else producer.abort_transaction)(30)
    time.sleep(0.3)
