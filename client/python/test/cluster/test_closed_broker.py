"""Logins and rules at a real broker with security=required."""

from __future__ import annotations

import os
import re
import shutil
import subprocess
import sys
from collections.abc import Iterator
from contextlib import closing
from dataclasses import replace
from pathlib import Path

import pytest

from certificates import Authority
from closed_broker import ClosedBroker
from conftest import READY_SECONDS_MAX, await_condition
from flotilla import (
    ClientSettings,
    FlotillaClient,
    GroupSettings,
    NewTopic,
    NotAuthenticated,
    NotAuthorized,
    ProducerRecord,
    Security,
    TopicPartition,
    aio,
)

README = Path(__file__).parents[2] / "README.md"
PASSWORD = "pä:ss word=1"
AT_ONCE = 20
"""Less than the shortest timeout."""


@pytest.fixture(scope="module")
def folder(tmp_path_factory: pytest.TempPathFactory) -> Path:
    return tmp_path_factory.mktemp("closed")


@pytest.fixture(scope="module")
def broker(folder: Path) -> Iterator[ClosedBroker]:
    with closing(ClosedBroker(folder)) as started, connect(started, started.as_broker) as client:
        try:
            await_condition("the broker is in service", lambda: is_in_service(client), READY_SECONDS_MAX)
        except AssertionError:
            print(started.log.read_text("utf-8", "replace"), file=sys.stderr)
            raise
        for topic in ("orders", "paid", "salaries"):
            client.admin().create_topic(NewTopic(topic, 1, 1))
        yield started


@pytest.fixture(scope="module")
def billing(broker: ClosedBroker, folder: Path) -> Path:
    """Gives the profile of a user who may write and read orders, in the group billing."""
    password = folder / "billing.password"
    password.touch(0o600)
    password.write_text(PASSWORD + "\n", "utf-8")
    broker.administer("user", "create", "billing", "--password-file", password)
    broker.administer("acl", "grant", "billing", "--produce", "orders", "--consume", "orders", "--group", "billing")
    profile = folder / "billing.properties"
    profile.write_text(f"bootstrap={broker.address}\ntls.ca.file=tls/ca.pem\nuser=billing\npassword.file=billing.password\n")
    return profile


def connect(broker: ClosedBroker, security: Security | None) -> FlotillaClient:
    return FlotillaClient(ClientSettings(broker.address, security=security))


def is_in_service(client: FlotillaClient) -> bool:
    return any(one.availability.is_in_service for one in client.admin().describe_cluster().brokers)


async def test_a_profile_writes_and_reads_in_a_group(billing: Path) -> None:
    async with aio.FlotillaClient.from_profile(billing) as client:
        stored = await client.producer().send_and_wait(ProducerRecord("orders", b"placed"))
        async with client.group_consumer(GroupSettings("billing", "orders", start=stored.offset)) as member:
            assert [record.value for record in await member.poll(AT_ONCE)] == [b"placed"]
            await member.commit()

        assert (await client.admin().groups().committed("billing"))[stored.partition].offset == stored.offset + 1


def test_a_refused_topic_stops_no_other_and_is_written_once_it_is_granted(broker: ClosedBroker, billing: Path) -> None:
    with FlotillaClient.from_profile(billing) as client, client.producer() as producer:
        refused, allowed = (producer.send(ProducerRecord(topic, b"v")) for topic in ("paid", "orders"))
        with pytest.raises(NotAuthorized, match="acl grant") as failure:
            refused.result(AT_ONCE)
        assert failure.value.details.items() >= {"principal": "User:billing", "outcome": "not_appended"}.items()
        allowed.result(AT_ONCE)

        broker.administer("acl", "grant", "billing", "--produce", "paid")

        assert producer.send(ProducerRecord("paid", b"v")).result(AT_ONCE).offset == 0
        with client.consumer() as consumer, pytest.raises(NotAuthorized, match="Read"):  # it may describe the topic now
            consumer.assign([TopicPartition("paid", 0)])
            consumer.poll(AT_ONCE)


def test_what_no_rule_allows_is_refused(billing: Path) -> None:
    with FlotillaClient.from_profile(billing) as client:
        with pytest.raises(NotAuthorized, match="salaries"):
            client.admin().delete_topic("salaries")
        with client.consumer() as consumer, pytest.raises(NotAuthorized, match="salaries"):
            consumer.assign([TopicPartition("salaries", 0)], 0)
            consumer.poll(AT_ONCE)
        for group, topic, lacking in (("payroll", "orders", "payroll"), ("billing", "salaries", "salaries")):
            with client.group_consumer(GroupSettings(group, topic)) as member, pytest.raises(NotAuthorized, match=lacking):
                member.poll(AT_ONCE)


def test_the_readme_logs_in(broker: ClosedBroker, billing: Path, tmp_path: Path) -> None:
    page = re.sub("broker-[12]:9094", broker.address, README.read_text("utf-8"))
    profile, program = re.findall(r"```(?:properties|py)\n(.*?)```", page, re.DOTALL)
    profiles = tmp_path / "flotilla"
    profiles.mkdir()
    (profiles / "prod.properties").write_text(profile)
    for file in (broker.authority, billing.with_suffix(".password")):
        shutil.copy(file, profiles)
    environment = os.environ | {"XDG_CONFIG_HOME": str(tmp_path)}

    done = subprocess.run(
        [sys.executable, "-c", program], cwd=profiles, env=environment, capture_output=True, text=True, timeout=120
    )

    assert (done.returncode, done.stderr) == (0, "")
    assert done.stdout.count("'orders'") == 2 and "salaries" not in done.stdout


def test_a_certificate_logs_in(broker: ClosedBroker) -> None:
    with FlotillaClient(ClientSettings.from_profile(broker.profile_of_ann, broker.address)) as client:
        with pytest.raises(NotAuthorized) as refused:
            client.admin().describe_topic("orders")

    assert "ann" in refused.value.details["principal"]


def test_a_client_without_a_good_login_is_told_why(broker: ClosedBroker, billing: Path, tmp_path: Path) -> None:
    other = Authority(tmp_path, "other")
    foreign = other.sign("ann")
    tls = Security(ca_file=broker.authority)

    for security, told in [
        (None, "TLS"),
        (tls, "log"),
        (replace(tls, user="billing", password="wrong"), "password is wrong"),
        (replace(tls, certificate_file=foreign.certificate, key_file=foreign.key), "does not accept the certificate"),
        (Security(ca_file=other.file), "is signed by '.+', and this client trusts the authorities in '.*other.pem'"),
    ]:
        with connect(broker, security) as client, pytest.raises(NotAuthenticated, match=told):
            client.producer().send(ProducerRecord("orders", b"v")).result(AT_ONCE)
