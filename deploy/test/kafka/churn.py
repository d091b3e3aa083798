"""Creates and deletes topics as a test suite does, until they have had this many partitions: churn.py SERVERS PARTITIONS"""

import sys

from confluent_kafka.admin import AdminClient, NewTopic

TIMEOUT_SECONDS = 30
TOPIC_PARTITIONS = 20

admin = AdminClient({"bootstrap.servers": sys.argv[1]})
for number in range(int(sys.argv[2]) // TOPIC_PARTITIONS):
    topic = f"churn-{number}"
    admin.create_topics([NewTopic(topic, TOPIC_PARTITIONS, 1)], operation_timeout=TIMEOUT_SECONDS)[topic].result()
    admin.delete_topics([topic], operation_timeout=TIMEOUT_SECONDS)[topic].result()
