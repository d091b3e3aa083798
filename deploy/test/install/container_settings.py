"""Has a broker check the settings that the image, Compose and the StatefulSet give each container; a warning fails too."""

import json
import os
import re
import subprocess
import sys
from collections.abc import Iterator
from pathlib import Path

dockerfile, compose, statefulset, flotilla = sys.argv[1:]


def of_pods() -> Iterator[dict[str, str]]:
    spec = json.loads(Path(statefulset).read_text())["spec"]
    for index in range(spec["replicas"]):
        fields = {
            "metadata.name": f"flotilla-{index}",
            "metadata.namespace": "flotilla",
            "metadata.labels['apps.kubernetes.io/pod-index']": str(index),
        }
        known: dict[str, str] = {}
        for variable in spec["template"]["spec"]["containers"][0]["env"]:
            value = variable.get("value") or fields[variable["valueFrom"]["fieldRef"]["fieldPath"]]
            for name, earlier in known.items():
                value = value.replace(f"$({name})", earlier)
            known[variable["name"]] = value
        yield known


of_image = dict(re.findall(r'(FLOTILLA_\w+)="([^"]*)"', Path(dockerfile).read_text()))
of_services = [service["environment"] for service in json.loads(Path(compose).read_text())["services"].values()]
for settings in [*of_services, *of_pods()]:
    checked = subprocess.run(
        [flotilla, "broker", "start", "--print-config"], env=os.environ | of_image | settings, capture_output=True, text=True
    )
    assert checked.returncode == 0 and not checked.stderr, (settings, checked.stderr)
    assert settings["FLOTILLA_ADVERTISED_LISTENERS"] in checked.stdout, checked.stdout
    print("accepted:", settings["FLOTILLA_ADVERTISED_LISTENERS"])
