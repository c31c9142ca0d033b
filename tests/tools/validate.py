#!/usr/bin/python3
"""validate.py SCHEMA FILE: is FILE valid against the JSON Schema in SCHEMA?

A FILE that ends in .yaml is read as YAML; then exit status 77 means that python3-yaml is missing.
A FILE that ends in .jsonl has a document a line; of events that differ only in their digits one is
looked at. Prints the first mistake and exits 1 if there is one."""

import collections
import json
import re
import sys

import jsonschema

HASH = re.compile('"[0-9a-f]{16}"')
SAME_DIGITS = str.maketrans("23456789", "11111111")


def shape(line):
    """Of an event: a 0 stays one, and other numbers keep their sign and length."""
    if not line.startswith('{"at":'):
        return line
    return re.sub("1[01]*", lambda digits: "1" * len(digits[0]), HASH.sub("#", line).translate(SAME_DIGITS))


def documents(path):
    with open(path, encoding="utf-8") as file:
        if path.endswith(".yaml"):
            try:
                import yaml
            except ImportError:
                sys.exit(77)
            return [(path, yaml.safe_load(file))]
        if not path.endswith(".jsonl"):
            return [(path, json.load(file))]
        chosen = {shape(line): (number, line) for number, line in enumerate(file, 1)}
    if not chosen:
        sys.exit(f"{path} is empty")
    return [(f"{path}:{number}", json.loads(line)) for number, line in chosen.values()]


def by_event(schema):
    """Of a schema that is one of many, told apart by their events: the one of each event.

    Trying all of them for each line takes ten times as long and says the same."""
    branches = collections.defaultdict(list)
    for branch in schema.get("oneOf", []):
        event = branch["properties"]["event"]
        for name in event.get("enum") or [event["const"]]:
            branches[name].append(branch)
    return {name: dict(schema, oneOf=own) for name, own in branches.items()}


def main():
    with open(sys.argv[1], encoding="utf-8") as file:
        schema = json.load(file)
    kind = jsonschema.validators.validator_for(schema)
    kind.check_schema(schema)
    whole = kind(schema)
    parts = {event: kind(part) for event, part in by_event(schema).items()}
    for place, document in documents(sys.argv[2]):
        event = document.get("event") if isinstance(document, dict) else None
        validator = parts.get(event, whole)
        mistake = jsonschema.exceptions.best_match(validator.iter_errors(document))
        if mistake is not None:
            sys.exit(f"{place}: at {mistake.json_path}: {mistake.message[:300]}")


main()
