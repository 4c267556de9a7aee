#!/usr/bin/env python3
"""Records the queries, the checks and the rule tests of released packs. Needs PyYAML.

Run it in the root of the repository, with the commits of all releases, the oldest first.
"""
import collections
import gzip
import json
import re
import subprocess
import sys

import yaml

QUERIES = "panopticon-rules/src/main/resources/dev/panopticon/rules/trial/released-queries.txt"
TESTS = "rules/src/test/resources/released/tests.txt.gz"
CHECKS = "rules/src/test/resources/released/checks.txt.gz"
TEXTS = ("title", "description", "fault", "runbook")
# The releases before this one are in early-checks.yaml.
FIRST_WITH_CHECKS = "83a17421"


def git(*arguments):
    return subprocess.check_output(["git", *arguments], text=True)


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


def read(text: str, commit: str) -> dict:
    """Returns the keys of a pack, with those that it inherits."""
    pack = yaml.load(text, yaml.BaseLoader)
    if "component" in pack and "extends" in pack:
        return merge(read(git("show", f"{commit}:rules/{pack['extends']}"), commit), pack)
    return pack


def form(check: dict) -> str:
    """Returns a check without its texts, as JSON."""
    return json.dumps({key: check[key] for key in sorted(check) if key not in TEXTS}, ensure_ascii=False)


def queries(pack):
    """Yields (check, query). The check is '-' for the discovery of a family."""
    for key in ("each", "calls"):
        for part in listed(pack.get(key, [])):
            if isinstance(part, dict):  # `each: workload` has no query
                yield from (("-", query) for query in listed(part.get("query", [])))
    jobs = listed(pack.get("jobs", []))
    for job in jobs:
        yield "up" if len(jobs) == 1 else "up-" + job, "up{${jobs}}"
    for name, check in pack.get("checks", {}).items():
        for value in [check.get("query", []), *check.get("queries", {}).values()]:
            yield from ((name, query) for query in listed(value))


releases = collections.defaultdict(set)
sent = collections.defaultdict(set)
tests = {}
forms: list[tuple[str, str]] = []
for commit in sys.argv[1:]:
    for name, text in files(commit, "rules/"):
        releases[name].add(commit)
        pack = read(text, commit)
        if sys.argv.index(commit) >= sys.argv.index(FIRST_WITH_CHECKS):
            forms += ((name, f"{commit} {check} {form(keys)}") for check, keys in pack.get("checks", {}).items())
        for check, query in queries(pack):
            sent[name, check, ""].add(commit)
            sent[name, check, re.sub(r"\s+", " ", query.strip())].add(commit)
    for name, text in files(commit, "rules/tests/"):
        tests.setdefault((name, text), commit)

with open(QUERIES, "w") as out:
    out.write("# Written by config/record-released-packs.py " + " ".join(sys.argv[1:]) + "\n")
    for (name, check, query), commits in sorted(sent.items()):
        mark = "=" if commits == releases[name] else "+"
        out.write(f"{mark} {query}\n" if query else f"{mark}{name} {check}\n")

with open(TESTS, "wb") as out:
    parts = sorted(tests.items(), key=lambda part: part[0][0])
    text = "".join(f"=== {commit}/{name}\n{text}" for (name, text), commit in parts)
    out.write(gzip.compress(text.encode(), mtime=0))

with open(CHECKS, "wb") as out:
    text = "".join(f"{name} {line}\n" for name, line in sorted(forms, key=lambda part: part[0]))
    out.write(gzip.compress(text.encode(), mtime=0))
