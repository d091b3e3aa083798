"""A cluster with a backup in a directory."""

from datetime import UTC, datetime

import pytest
from brokers import Brokers
from conftest import await_all_in_service, await_condition

from flotilla import FlotillaClient, LogException, PointSelector, ProducerRecord


def test_a_topic_is_backed_up_verified_and_restored(tmp_path):
    store = tmp_path / "store"
    store.mkdir()
    with Brokers(tmp_path, f"archive.url=file:{store}\narchive.point.interval.ms=500\n") as brokers:
        with FlotillaClient(brokers.bootstrap) as client:
            await_all_in_service(client)
            back_up_and_restore(client, f"file:{store}")


def back_up_and_restore(client, url):
    backup = client.admin().backup()
    client.admin().create_topic("orders")
    with client.producer() as producer:
        producer.send(ProducerRecord("orders", b"apples")).result()
    written = datetime.now(UTC)
    await_condition("a point", lambda: any(point.time > written for point in [backup.status().newest_complete] if point))

    content = backup.verify()
    assert [(topic.name, topic.offset_count) for topic in content.topics] == [("orders", 1)]
    assert content.point in backup.list_points(url)
    assert backup.describe(PointSelector(not_after=content.point.time)) == content
    assert sum(partition.local_bytes for partition in backup.storage("orders")) > 0

    backup.restore_topic("orders", "copy", PointSelector(number=content.point.number))
    await_condition("the copy", lambda: backup.describe().topics[0].name == "copy")
    assert backup.describe().topics[0].offset_count == 1

    with pytest.raises(LogException, match="onto a new cluster"):
        backup.restore_cluster(PointSelector(url), dry_run=True)
    with pytest.raises(LogException, match="unknown-archive"):
        backup.adopt("unknown-archive")
