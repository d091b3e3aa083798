"""Has a broker check the settings that the image, Compose and the StatefulSet give each container; a warning fails too."""

import base64
import json
import os
import re
import subprocess
import sys
from collections.abc import Iterator
from pathlib import Path

dockerfile, compose, open_set, closed_set, secret, flotilla = sys.argv[1:]


def of_pods(statefulset: str) -> Iterator[dict[str, str]]:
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


def of_closed_pods() -> Iterator[dict[str, str]]:
    """Lays the secret out as its volume says, below this folder, and has the pods' paths lead there."""
    pod = json.loads(Path(closed_set).read_text())["spec"]["template"]["spec"]
    volume = next(volume for volume in pod["volumes"] if "secret" in volume)
    mounted = next(mount["mountPath"] for mount in pod["containers"][0]["volumeMounts"] if mount["name"] == volume["name"])
    data = json.loads(Path(secret).read_text())["data"]
    folder = Path("mounted").absolute()
    for item in volume["secret"]["items"]:
        file = folder / item["path"]
        file.parent.mkdir(parents=True, exist_ok=True)
        file.write_bytes(base64.b64decode(data[item["key"]]))
    for known in of_pods(closed_set):
        assert known["FLOTILLA_SECURITY"] == "optional", known
        yield {name: value.replace(mounted, str(folder)) for name, value in known.items()}


of_image = dict(re.findall(r'(FLOTILLA_\w+)="([^"]*)"', Path(dockerfile).read_text()))
of_services = [service["environment"] for service in json.loads(Path(compose).read_text())["services"].values()]
assert "FLOTILLA_SECURITY" not in of_image, "the image must leave this choice to whoever runs it"
for settings in [*of_services, *of_pods(open_set), *of_closed_pods()]:
    assert "FLOTILLA_SECURITY" in settings, ("a new broker would refuse to start", settings)
    checked = subprocess.run(
        [flotilla, "broker", "start", "--print-config"], env=os.environ | of_image | settings, capture_output=True, text=True
    )
    assert checked.returncode == 0 and not checked.stderr, (settings, checked.stderr)
    assert settings["FLOTILLA_ADVERTISED_LISTENERS"] in checked.stdout, checked.stdout
    print("accepted:", settings["FLOTILLA_ADVERTISED_LISTENERS"])
