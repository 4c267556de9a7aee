#!/usr/bin/env python3
"""Records the history of the packs, and the rule tests of all releases. Needs PyYAML and the full git history.

Run it after you change a check, after a merge conflict in the history, and after you add a release to RELEASES.
"""
import gzip
import itertools
import json
import pathlib
import subprocess
import zlib

import yaml

RELEASES = "1f0d128 d7a2411 c7ba3f29 c4e082e0 bbbda62c b684e5e6 83a17421 38c291a7 4c2e07f1 b01dea88 5b362167".split()
# The numbers of the last releases without request checks, and without the key `adaptable`.
BEFORE_REQUEST_CHECKS = 3
BEFORE_ADAPTABLE = 9

ROOT = pathlib.Path(__file__).resolve().parent.parent
HISTORY = ROOT / "panopticon-rules/src/main/resources/dev/panopticon/rules/internal/loader/source/pack-history.txt"
TESTS = ROOT / "rules/src/test/resources/released/tests.txt.gz"
TEXTS = ("title", "description", "fault", "runbook")
HEADER = """\
# Written by config/record-released-packs.py. Releases are numbered from 1, and a span such as 4- lasts until today.
# PACK SPAN CHECKSUM
#  CHECK [the release whose form applies to each override of its queries or conditions]
#   SPAN KEY: VALUE
"""


def git(*arguments):
    return subprocess.check_output(["git", *arguments], encoding="utf-8", cwd=ROOT)


def files(commit, folder):
    for path in git("ls-tree", "--name-only", commit, folder).split():
        if path.endswith(".yaml"):
            yield path[len(folder):], git("show", f"{commit}:{path}")


def listed(value):
    return value if isinstance(value, list) else [value]


def merge(base: dict, changes: dict) -> dict:
    """Applies an override as the loader does."""
    merged = dict(base)
    for key, value in changes.items():
        if value == "~":
            merged.pop(key, None)
        elif isinstance(value, dict):
            merged[key] = merge(base[key] if isinstance(base.get(key), dict) else {}, value)
        else:
            merged[key] = value
    return merged


def read(name: str, texts: dict) -> dict:
    """Returns the keys of a pack, with those that it inherits."""
    pack = yaml.load(texts[name], getattr(yaml, "CBaseLoader", yaml.BaseLoader))
    return merge(read(pack["extends"], texts), pack) if "extends" in pack else pack


def checks(pack: dict) -> dict:
    """Returns the checks of a pack. The discovery of a family counts as the check '-'."""
    found = dict(pack.get("checks", {}))
    for part in listed(pack.get("each", [])) + listed(pack.get("calls", [])):
        if isinstance(part, dict) and "query" in part:  # `each: workload` has none
            found.setdefault("-", {"implied": []})["implied"] += listed(part["query"])
    jobs = listed(pack.get("jobs", []))
    for job in jobs:
        name = "up" if len(jobs) == 1 else "up-" + job
        found[name] = {**found.get(name, {}), "implied": "up{${jobs}}"}
    return found


def keeps_formula(path: str, before: dict, after: dict) -> bool:
    """Returns whether the release that introduced request checks gave overrides the previous form of a check.

    It did so for the checks that became request checks and for other new ones, except in the packs for Kubernetes.
    """
    is_request_check = any(key in after for key in ("requests", "durations", "steady"))
    if before:
        return is_request_check or path == "linux-host/writable"
    return bool(after) and not is_request_check and not path.startswith("kubernetes-")


def checksum(text: str) -> str:
    """Computes the same sum as PackHeader."""
    lines = (line.rstrip() for line in text.splitlines() if not line.startswith(("#", "title: ")))
    return f"{zlib.crc32(''.join(lines).encode()):x}"


def key_lines(forms: list):
    """Yields each value that a key of a check has had. The last form is today's."""
    for key in sorted({key for form in forms for key in form}.difference(TEXTS)):
        first = 1
        for value, equal in itertools.groupby(json.dumps(form.get(key), ensure_ascii=False) for form in forms):
            last = first + len(list(equal)) - 1
            if value != "null":
                yield f"  {first}-{'' if last == len(forms) else last} {key}: {value}"
            first = last + 1


def pack_lines(name: str, folders: list):
    """Yields the history of a pack. The last folder is today's."""
    pack = name.removesuffix(".yaml")
    releases = [number for number, texts in enumerate(folders[:-1], 1) if name in texts]
    text = folders[BEFORE_ADAPTABLE - 1].get(name)
    yield f"{pack} {releases[0]}-{releases[-1]} {checksum(text) if text else '-'}"
    versions = [checks(read(name, texts)) if name in texts else {} for texts in folders]
    for check in sorted(set().union(*versions)):
        forms = [version.get(check, {}) for version in versions]
        before, after = forms[BEFORE_REQUEST_CHECKS - 1], forms[BEFORE_REQUEST_CHECKS]
        is_kept = BEFORE_REQUEST_CHECKS in releases and keeps_formula(f"{pack}/{check}", before, after)
        yield f" {check} {BEFORE_REQUEST_CHECKS}" if is_kept else f" {check}"
        yield from key_lines(forms)


def record_history():
    released = [dict(files(commit, "rules/")) for commit in RELEASES]
    today = {path.name: path.read_text("utf-8") for path in ROOT.glob("rules/*.yaml")}
    names = sorted(name for name, text in released[-1].items() if "\ncomponent: " in text)
    lines = (line for name in names for line in pack_lines(name, [*released, today]))
    HISTORY.write_bytes((HEADER + "".join(line + "\n" for line in lines)).encode())


def record_tests():
    tests = {}
    for commit in RELEASES:
        for name, text in files(commit, "rules/tests/"):
            tests.setdefault((name, text), commit)
    parts = sorted(tests.items(), key=lambda part: part[0][0])
    content = "".join(f"=== {commit}/{name}\n{text}" for (name, text), commit in parts).encode()
    if content != gzip.decompress(TESTS.read_bytes()):  # versions of zlib compress differently
        TESTS.write_bytes(gzip.compress(content, mtime=0))


record_history()
record_tests()
