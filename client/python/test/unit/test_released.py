"""Programs written against an earlier release run with this one."""

import json
from pathlib import Path

import pytest

from surface import Parameter, breaks, surface

RELEASED = Path(__file__).parent / "released"


@pytest.mark.parametrize("release", ["ef44f48", "fe8bd5e", "a8a76fc0"])
def test_keeps_what_programs_use(release: str) -> None:
    before = json.loads((RELEASED / f"{release}.json").read_text())

    assert len(before) > 100
    assert breaks(before, surface()) == []


def test_names_every_kind_of_break() -> None:
    plain: Parameter = ("topic", "POSITIONAL_OR_KEYWORD", False)
    before = {"a.gone": None, "a.send": [plain, ("key", "KEYWORD_ONLY", True)], "a.same": [plain], "a.grows": [plain]}
    today = {
        "a.send": [("first", "POSITIONAL_OR_KEYWORD", False), plain, ("key", "KEYWORD_ONLY", False)],
        "a.same": [plain],
        "a.grows": [plain, ("new", "KEYWORD_ONLY", True)],
    }

    assert breaks(before, today) == [
        "a.gone is gone",
        "a.send: parameter topic has another place",
        "a.send: parameter key has no default any more",
        "a.send: parameter first is new and has no default",
    ]
