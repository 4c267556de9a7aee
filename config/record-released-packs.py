#!/usr/bin/env python3
"""Records the queries and the rule tests of released packs. Needs PyYAML.

Run it in the root of the repository, with the commits of all releases, the oldest first.
"""
import collections
import gzip
import re
import subprocess
import sys

import yaml

QUERIES = "panopticon-rules/src/main/resources/dev/panopticon/rules/trial/released-queries.txt"
TESTS = "rules/src/test/resources/released/tests.txt.gz"


def git(*arguments):
    return subprocess.check_output(["git", *arguments], text=True)


def files(commit, folder):
    for path in git("ls-tree", "--name-only", commit, folder).split():
        if path.endswith(".yaml"):
            yield path[len(folder):], git("show", f"{commit}:{path}")


def listed(value):
    return value if isinstance(value, list) else [value]


def read(text: str, commit: str) -> dict:
    """Returns the keys of a pack, with the checks that it inherits."""
    pack = yaml.load(text, yaml.BaseLoader)
    if "component" in pack and "extends" in pack:
        base = read(git("show", f"{commit}:rules/{pack['extends']}"), commit)
        checks = (base["checks"] | pack["checks"]).items()
        merged = {name: base["checks"].get(name, {}) | keys for name, keys in checks if keys != "~"}
        return base | pack | {"checks": merged}
    return pack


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
for commit in sys.argv[1:]:
    for name, text in files(commit, "rules/"):
        releases[name].add(commit)
        for check, query in queries(read(text, commit)):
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
