#!/usr/bin/env python3
"""Verify the receipts, state proofs, range proofs, epoch links, blocks and archives of a Narses cluster.

This is the reference verifier for the page "Proof formats" of the Narses manual. Its sections follow those of that
page, and each call of `check` has the label of its check there. It shares no code with Narses, and uses no network.

It needs Python 3.15 and two libraries, which `requirements.txt` beside it names. Run it with `--help`, or import it:

    cluster = read_cluster(Path("cluster.json"))
    facts = verify_receipt(cluster, receipt_bytes)  # This raises Refusal if a check fails.
    print(facts["operation"], facts["result"])
"""

import argparse
import base64
import bisect
import copy
import hashlib
import itertools
import json
import math
import re
import sys
import zlib
from collections.abc import Callable, Iterable, Iterator, Sequence
from contextlib import contextmanager
from dataclasses import dataclass, field
from decimal import Decimal
from functools import lru_cache
from pathlib import Path
from typing import Any, NoReturn

import msgpack
from nacl.bindings import crypto_core_ed25519_is_valid_point
from nacl.exceptions import BadSignatureError
from nacl.signing import VerifyKey

# Decoded JSON or MessagePack. Its shape is unknown until a check has passed.
type Value = Any
# What an input proves, in the form of the field `proves` of the test vectors.
type Facts = dict[str, Any]

# ---- Notation ----

MIB = 1024 * 1024
FILE_BYTES_MAX = 512 * MIB
INTEGER_MAX = 2**53 - 1
ZERO = bytes(32)
BYTE_ORDER_MARK = b"\xef\xbb\xbf"

FRAME_TAG, CHECKPOINT_TAG, OUTCOME_TAG, BUNDLE_TAG, BATCH_TAG = 2, 3, 6, 16, 17
BLOCK_TAG, RECEIPT_TAG, STATE_TAG, RANGE_TAG, LINK_TAG, EXCERPT_TAG = 96, 97, 99, 100, 101, 102


class Refusal(Exception):
    """The input has failed the check with this label. The reason never contains text from the input."""

    def __init__(self, label: str, reason: str) -> None:
        super().__init__(label, reason)
        self.label = label
        self.reason = reason

    def __str__(self) -> str:
        return f"{self.label}: {self.reason}"


def check(label: str, holds: bool, reason: str) -> None:
    if not holds:
        raise Refusal(label, reason)


@contextmanager
def within(place: str) -> Iterator[None]:
    """Add the place of the fault, such as a line or a block, to a refusal."""
    try:
        yield
    except Refusal as refusal:
        refusal.reason = f"{place}: {refusal.reason}"
        raise


def sha256(*parts: bytes) -> bytes:
    return hashlib.sha256(b"".join(parts)).digest()


def is_utf8(data: bytes) -> bool:
    return data.decode(errors="replace").encode() == data


def as_text(data: bytes) -> str:
    return data.decode(errors="replace")


class Reader:
    """Read the fields of a binary structure. A structure with a check of its own gives that label for G1 and G2."""

    def __init__(self, data: bytes, name: str, label: str | None = None) -> None:
        self.data = data
        self.name = name
        self.label = label
        self.offset = 0

    def remaining(self) -> int:
        return len(self.data) - self.offset

    def take(self, length: int) -> bytes:
        check(self.label or "G1", length <= self.remaining(), f"the {self.name} is cut off")
        self.offset += length
        return self.data[self.offset - length : self.offset]

    def rest(self) -> bytes:
        return self.take(self.remaining())

    def end(self) -> None:
        check(self.label or "G2", self.remaining() == 0, f"bytes are left after the {self.name}")

    def unsigned(self, length: int) -> int:
        return int.from_bytes(self.take(length), "big")

    def u8(self) -> int:
        return self.unsigned(1)

    def u16(self) -> int:
        return self.unsigned(2)

    def u32(self) -> int:
        return self.unsigned(4)

    def u64(self) -> int:
        number = self.unsigned(8)
        check("G3", number <= INTEGER_MAX, f"a number in the {self.name} is above 2^53 - 1")
        return number

    def hash(self) -> bytes:
        return self.take(32)

    def prefix(self, tag: int, epochs: Sequence[Epoch]) -> Epoch:
        """Read a prefix, which must name one of the given epochs, and return that epoch."""
        version, found_tag, number = self.u8(), self.u8(), self.u32()
        check("G4", version == 1, f"a prefix in the {self.name} has the version {version} instead of 1")
        check("G5", found_tag == tag, f"a prefix in the {self.name} has the tag {found_tag} instead of {tag}")
        first, last = epochs[0].number, epochs[-1].number
        allowed = f"epoch {first}" if first == last else f"the epochs {first} to {last}"
        check("G6", first <= number <= last, f"the {self.name} names epoch {number}; the cluster file allows {allowed}")
        return next((epoch for epoch in epochs if epoch.number == number), epochs[-1])


def merkle_root(leaves: Sequence[bytes]) -> bytes:
    if len(leaves) == 0:
        return sha256()
    if len(leaves) == 1:
        return sha256(b"\0", leaves[0])
    split = 1 << ((len(leaves) - 1).bit_length() - 1)
    return sha256(b"\1", merkle_root(leaves[:split]), merkle_root(leaves[split:]))


# ---- Signatures ----

# This key has a component of order 2. An old libsodium accepts it, although it fails K3.
MIXED_ORDER_KEY = bytes.fromhex("359dbf604a3b3bedc20d5408b9d4770fbe52c922979b3178d02ab8d41c9c3a4e")


@lru_cache(maxsize=4096)
def is_valid_key(key: bytes) -> bool:
    if crypto_core_ed25519_is_valid_point(MIXED_ORDER_KEY):
        raise OSError("this libsodium accepts invalid keys; install PyNaCl 1.6.2 or later with pip")
    return len(key) == 32 and crypto_core_ed25519_is_valid_point(key)


def satisfies_equation(key: bytes, message: bytes, signature: bytes) -> bool:
    try:
        VerifyKey(key).verify(message, signature)
    except BadSignatureError, ValueError:
        return False
    return True


def verify_signature(key: bytes, message: bytes, signature: bytes) -> Facts:
    """Verify one signature. libsodium makes three checks in each call, and does not say which one has failed."""
    check("K1-K3", is_valid_key(key), "the public key is not valid")
    check("K4-K6", satisfies_equation(key, message, signature), "the signature is not valid")
    return {}


def is_signed(message: bytes, key: bytes, domain: bytes) -> bool:
    """Return whether the last 64 bytes of the message are a valid signature of the rest."""
    try:
        verify_signature(key, domain + message[:-64], message[-64:])
    except Refusal:
        return False
    return True


# ---- Values ----

ARRAY_TYPES = {*range(0x90, 0xA0), 0xDC, 0xDD}
MAP_TYPES = {*range(0x80, 0x90), 0xDE, 0xDF}
STRING_TYPES = {*range(0xA0, 0xC0), 0xD9, 0xDA, 0xDB}
REFUSED_TYPES = {0xC1, *range(0xC7, 0xCA), *range(0xD4, 0xD9)}


class ValueDecoder:
    """Decode a value one element at a time, so that no announced length can use up memory or stack."""

    def __init__(self, data: bytes) -> None:
        self.data = data
        self.elements = 0
        self.unpacker = msgpack.Unpacker(raw=True)
        self.unpacker.feed(data)

    def read(self, depth: int) -> Value:
        """Read the next object, which lies inside `depth` arrays and maps."""
        offset = self.unpacker.tell()
        check("G1", offset < len(self.data), "a value is cut off")
        type_byte = self.data[offset]
        check("M2", type_byte not in REFUSED_TYPES, "a value has an extension type or the type byte 0xc1")
        if type_byte in ARRAY_TYPES or type_byte in MAP_TYPES:
            check("M10", depth < 16, "a value nests more than 16 arrays and maps")
        if type_byte in ARRAY_TYPES:
            return [self.element(depth) for _ in range(self.unpacker.read_array_header())]
        if type_byte in MAP_TYPES:
            return self.map(depth)
        scalar = self.unpacker.unpack()
        if type_byte in STRING_TYPES:
            check("M5", is_utf8(scalar), "a string is not valid UTF-8")
            check("M6", not scalar.startswith(BYTE_ORDER_MARK), "a string starts with a byte order mark")
            return as_text(scalar)
        if isinstance(scalar, int):
            check("M3", abs(scalar) <= INTEGER_MAX, "an integer is beyond 2^53 - 1")
        if isinstance(scalar, float):
            check("M4", math.isfinite(scalar), "a float is not finite")
            check("M4", scalar != 0 or math.copysign(1, scalar) > 0, "a float is -0")
            return simplest_number(scalar)
        return scalar

    def element(self, depth: int) -> Value:
        self.elements += 1
        check("M11", self.elements <= 262_144, "a value has more than 262,144 elements")
        return self.read(depth + 1)

    def map(self, depth: int) -> dict[str, Value]:
        entries: dict[str, Value] = {}
        for _ in range(self.unpacker.read_map_header()):
            key = self.element(depth)
            check("M7", isinstance(key, str), "a key of a map is not a string")
            check("M8", key != "__proto__", "a key of a map is __proto__")
            check("M9", key not in entries, "a map has the same key twice")
            entries[key] = self.element(depth)
        return entries


def decode_value(data: bytes) -> Value:
    check("M1", len(data) <= 4 * MIB, "a value has more than 4 MiB")
    decoder = ValueDecoder(data)
    try:
        value = decoder.read(depth=0)
    except msgpack.OutOfData, ValueError:
        raise Refusal("G1", "a value is cut off") from None
    check("G2", decoder.unpacker.tell() == len(data), "bytes are left after a value")
    return value


def simplest_number(number: float) -> int | float:
    """Integers and floats are one type, so this turns 1.0 into 1."""
    return int(number) if number.is_integer() and abs(number) <= INTEGER_MAX else number


def json_form(value: Value) -> Value:
    if isinstance(value, bytes):
        return value.hex()
    if isinstance(value, list):
        return [json_form(item) for item in value]
    if isinstance(value, dict):
        return {key: json_form(item) for key, item in value.items()}
    return value


def same_json(left: Value, right: Value) -> bool:
    """Compare two values in their JSON form. Python's own `==` would take `true` for 1."""
    if isinstance(left, dict) and isinstance(right, dict):
        return left.keys() == right.keys() and all(same_json(left[key], right[key]) for key in left)
    if isinstance(left, list) and isinstance(right, list):
        return len(left) == len(right) and all(map(same_json, left, right, strict=True))
    return isinstance(left, bool) == isinstance(right, bool) and bool(left == right)


# ---- JSON ----


def json_number(digits: str) -> int | float:
    return simplest_number(float(digits))


def parse_json(text: str, label: str, number: Callable[[str], int | float] = json_number) -> Value:
    def refuse_constant(name: str) -> NoReturn:
        raise ValueError(name)

    try:
        return json.loads(text, parse_int=number, parse_float=number, parse_constant=refuse_constant)
    except ValueError:
        raise Refusal(label, "the text is not JSON") from None
    except RecursionError:
        raise Refusal(label, "the JSON is nested too deeply") from None


def file_text(data: bytes) -> str:
    return as_text(data.removeprefix(BYTE_ORDER_MARK))


def is_integer(value: Value, low: int = 0, high: int = INTEGER_MAX) -> bool:
    return type(value) is int and low <= value <= high


def matches(pattern: str, value: Value) -> bool:
    return isinstance(value, str) and re.fullmatch(pattern, value) is not None


def is_array_of(is_item: Callable[[Value], bool], value: Value) -> bool:
    return isinstance(value, list) and all(map(is_item, value))


def has_exactly(value: Value, *names: str) -> bool:
    return isinstance(value, dict) and value.keys() == set(names)


def canonical_json(value: Value, depth: int = 0) -> str:
    check("C7", depth <= 64, "a value lies inside more than 64 arrays and objects")
    if isinstance(value, dict):
        names = sorted(value, key=lambda name: name.encode("utf-16-be", "surrogatepass"))
        members = (f"{canonical_json(name)}:{canonical_json(value[name], depth + 1)}" for name in names)
        return "{" + ",".join(members) + "}"
    if isinstance(value, list):
        return "[" + ",".join(canonical_json(item, depth + 1) for item in value) + "]"
    if isinstance(value, float):
        return canonical_float(value)
    if isinstance(value, str):
        check("C7", re.search("[\ud800-\udfff]", value) is None, "a string has a lone surrogate")
    return json.dumps(value, ensure_ascii=False)


def canonical_float(number: float) -> str:
    check("C7", math.isfinite(number), "a number is not finite")
    shortest = Decimal(repr(number)).normalize()
    return format(shortest, "f" if 1e-6 <= abs(number) < 1e21 else "e")


# ---- The cluster file ----


def is_string(value: Value) -> bool:
    return isinstance(value, str)


def is_addresses(value: Value) -> bool:
    return is_array_of(lambda address: is_string(address) and address != "", value)


def is_links(value: Value) -> bool:
    return is_array_of(lambda link: matches("[A-Za-z0-9+/]*={0,2}", link) and len(link) % 4 == 0, value)


def is_replica(value: Value) -> bool:
    return (
        has_exactly(value, "id", "publicKey", "networkKey", "addresses")
        and is_integer(value["id"])
        and is_string(value["publicKey"])
        and is_string(value["networkKey"])
        and is_addresses(value["addresses"])
    )


def is_admins(value: Value) -> bool:
    return (
        has_exactly(value, "threshold", "keys")
        and is_integer(value["threshold"])
        and is_array_of(is_string, value["keys"])
    )


HEX_32_BYTES = "[0-9a-f]{64}"
REQUIRED_FIELDS = {"version", "name", "f", "replicas"}
FIELD_FORMS: dict[str, Callable[[Value], bool]] = {
    "version": lambda value: is_integer(value, 1, 1),
    "name": lambda value: is_string(value) and 1 <= len(value) <= 200,
    "engine": lambda value: value in ("pbft", "raft", "paxos"),
    "epoch": lambda value: is_integer(value, 0, 2**32 - 1),
    "f": is_integer,
    "signatureSuite": lambda value: value == "ed25519-strict",
    "replicas": lambda value: is_array_of(is_replica, value),
    "clients": lambda value: value in ("open", "listed"),
    "clientKeys": lambda value: is_array_of(is_string, value),
    "reads": lambda value: value in ("open", "listed", "application"),
    "admins": is_admins,
    "appVersion": lambda value: is_integer(value, 1, 2**32 - 1),
    "appHash": lambda value: matches(HEX_32_BYTES, value),
    "parameters": lambda value: isinstance(value, dict),
    "genesis": lambda _: True,
    "moved": lambda value: isinstance(value, dict) and all(map(is_addresses, value.values())),
    "links": is_links,
}
FIELD_DEFAULTS: dict[str, Value] = {
    "epoch": 0,
    "signatureSuite": "ed25519-strict",
    "clients": "open",
    "clientKeys": [],
    "parameters": {},
    "genesis": None,
}

# Each row has the default, the lowest and the highest value. `check_parameters` has the bounds that depend on others.
FIRST_PARAMETERS: dict[str, tuple[int, int, int]] = {
    "checkpointInterval": (128, 1, 65_536),
    "logWindow": (256, 2, 131_072),
    "pipelineDepth": (8, 1, 65_536),
    "batchBytesMax": (1_048_576, 256, 8_388_608),
    "batchOperationsMax": (2_000, 1, 65_536),
    "batchDelayTicks": (5, 0, 1_000),
    "bundleBytesMax": (262_144, 256, 4_194_304),
    "bundleOperationsMax": (256, 1, 4_096),
    "pendingBundlesMax": (4_096, 1, 1_048_576),
    "largeBundleBytes": (8_192, 0, 4_194_304),
    "sessionWindow": (4_096, 1, 65_536),
    "sessionsMax": (8_192, 1, 65_536),
    "requestTimeoutTicks": (100, 2, 1_000_000),
    "disconnectTimeoutTicks": (15, 1, 1_000_000),
    "viewChangeTimeoutTicks": (50, 2, 1_000_000),
    "backoffExponentMax": (8, 0, 20),
    "statusIntervalTicks": (10, 1, 10_000),
    "proposalDelayTicksMax": (50, 0, 1_000_000),
    "overtakenBundlesMax": (256, 1, 1_048_576),
    "heartbeatTicks": (0, 0, 1_000_000),
    "rotationCheckpoints": (0, 0, 1_048_576),
    "timestampPrecisionMs": (5_000, 1, 86_400_000),
    "timestampDelayMs": (15_000, 0, 86_400_000),
    "fastReads": (False, False, True),
}
LATER_PARAMETERS: dict[str, tuple[int, int, int]] = {
    "orderedKeys": (False, False, True),
    "leaseTicks": (0, 1, 1_000_000),
    "eventsOnce": (False, False, True),
    "stateBits": (16, 12, 20),
    "linear": (False, False, True),
    "checkpointRoots": (False, False, True),
    "workMax": (0, 10_000, 2**40),
    "idempotencyMs": (0, 1_000, 2**40),
    "compactViewChange": (False, False, True),
    "pageLog": (False, False, True),
    "executionVersion": (1, 2, 3),
    "idempotencyKeysMax": (0, 100, 2**40),
    "pageSplitBytes": (0, 64, 8_192),
    "admitsByParty": (False, False, True),
}
PARAMETERS = FIRST_PARAMETERS | LATER_PARAMETERS


@dataclass
class Epoch:
    """The configuration of one epoch, and the block headers that bound it."""

    number: int
    is_pbft: bool
    f: int
    keys: list[bytes]
    # This is None if every client is allowed.
    listed_clients: set[bytes] | None
    parameters: dict[str, Value] = field(default_factory=dict)
    start: Header | None = None
    end: Header | None = None

    @property
    def n(self) -> int:
        return len(self.keys)

    @property
    def weak_quorum(self) -> int:
        return self.f + 1

    @property
    def quorum(self) -> int:
        return (self.n + self.f) // 2 + 1

    @property
    def itemises(self) -> bool:
        return bool(self.parameters["executionVersion"] >= 3)

    @property
    def frame_votes_max(self) -> int:
        return 32 if self.n <= 128 else 8


@dataclass
class Cluster:
    """A verified cluster file. Link i ends epoch i of the list, and starts the one after it."""

    id: bytes
    epochs: list[Epoch]
    links: list[bytes] = field(default_factory=list)
    is_restored: bool = False

    def replica_signed(self, message: bytes, key: bytes) -> bool:
        return is_signed(message, key, b"narses/replica-message\0" + self.id)

    def client_signed(self, bundle: bytes, key: bytes) -> bool:
        return is_signed(bundle, key, b"narses/client-bundle\0" + self.id)


def read_configuration(file: Value) -> Epoch:
    """Make the checks C1 to C6 on a parsed cluster file."""
    is_complete = isinstance(file, dict) and REQUIRED_FIELDS <= file.keys() <= FIELD_FORMS.keys()
    check("C1", is_complete, "the JSON is not an object with the fields of a cluster file")
    for name, has_form in FIELD_FORMS.items():
        check("C1", name not in file or has_form(file[name]), f"the field {name} has the wrong form")
    file = FIELD_DEFAULTS | file

    replicas = file["replicas"]
    ids = [replica["id"] for replica in replicas]
    are_numbered = 1 <= len(ids) <= 256 and ids == list(range(len(ids)))
    check("C2", are_numbered, "the file does not have 1 to 256 replicas whose ids are their positions")
    check("C2", all(replica["addresses"] for replica in replicas), "a replica has no address")
    check("C2", set(file.get("moved", {})) <= set(map(str, ids)), "moved names an unknown replica")

    is_pbft = file.get("engine", "pbft") == "pbft"
    check("C3", len(replicas) >= 3 * file["f"] + 1, "there are fewer than 3f + 1 replicas")
    check("C3", is_pbft or file["f"] == 0, "f is not 0, although the engine is not PBFT")

    admins = file.get("admins")
    replica_keys = [replica[name] for replica in replicas for name in ("publicKey", "networkKey")]
    for keys in (replica_keys, file["clientKeys"], admins["keys"] if admins else []):
        are_valid = all(matches(HEX_32_BYTES, key) and is_valid_key(bytes.fromhex(key)) for key in keys)
        check("C4", are_valid, "a key is not valid")
        check("C4", len(set(keys)) == len(keys), "a key is listed twice")
    check("C5", not admins or 1 <= admins["threshold"] <= len(admins["keys"]), "the admins' threshold is out of range")
    check("C5", "appHash" not in file or "appVersion" in file, "the file has appHash without appVersion")

    epoch = Epoch(
        number=file["epoch"],
        is_pbft=is_pbft,
        f=file["f"],
        keys=[bytes.fromhex(replica["publicKey"]) for replica in replicas],
        listed_clients=set(map(bytes.fromhex, file["clientKeys"])) if file["clients"] == "listed" else None,
    )
    epoch.parameters = default_parameters(epoch) | file["parameters"]
    check_parameters(epoch, file)
    return epoch


def log_window_max(epoch: Epoch, compact_view_change: bool) -> int:
    slot_bytes = 256 + epoch.f * (128 + 49 * epoch.frame_votes_max) + 226 * max(0, epoch.quorum - 1 - epoch.f)
    plain = 33_488_896 // (epoch.quorum * slot_bytes)
    compact = 33_488_896 // (slot_bytes + 16 * epoch.quorum)
    return max(plain, compact) if compact_view_change else plain


def default_parameters(epoch: Epoch) -> dict[str, Value]:
    defaults = {name: default for name, (default, _, _) in PARAMETERS.items()}
    if not epoch.is_pbft:
        return defaults | {"largeBundleBytes": 262_144}
    window_max = log_window_max(epoch, compact_view_change=False)
    while defaults["logWindow"] > window_max and defaults["checkpointInterval"] > 1:
        defaults["logWindow"] //= 2
        defaults["checkpointInterval"] //= 2
    return defaults | {"pipelineDepth": min(8, defaults["logWindow"] // 2)}


def may_skip_parameter(name: str, value: Value) -> bool:
    is_harmless_name = (
        matches("[a-z][A-Za-z0-9]{0,63}", name)
        and not name.startswith("critical")
        and name.lower() not in map(str.lower, PARAMETERS)
    )
    is_plain_value = math.isfinite(value) if isinstance(value, int | float) else matches("[ -~]{0,1024}", value)
    return is_harmless_name and is_plain_value


def check_parameters(epoch: Epoch, file: dict[str, Value]) -> None:
    given = epoch.parameters
    for name, value in given.items():
        check("C6", name in PARAMETERS or may_skip_parameter(name, value), "an unknown parameter cannot be skipped")
    for name, (default, low, high) in PARAMETERS.items():
        value = given[name]
        is_in_bounds = type(value) is type(default) and (value == default or low <= value <= high)
        check("C6", is_in_bounds, f"the parameter {name} is out of bounds")

    window, interval, lease = given["logWindow"], given["checkpointInterval"], given["leaseTicks"]
    window_fits_cluster = not epoch.is_pbft or window <= log_window_max(epoch, given["compactViewChange"])
    lease_fits_timeouts = 2 * given["statusIntervalTicks"] + 4 <= lease <= given["requestTimeoutTicks"]
    application_admits = file["clients"] == "open" and file.get("reads") == "application"
    fits = {
        "logWindow": window % interval == 0 and window >= 2 * interval and window_fits_cluster,
        "pipelineDepth": given["pipelineDepth"] <= window // 2,
        "batchBytesMax": given["batchBytesMax"] >= given["bundleBytesMax"],
        "batchOperationsMax": given["batchOperationsMax"] >= given["bundleOperationsMax"],
        "sessionWindow": given["sessionWindow"] >= given["bundleOperationsMax"],
        "disconnectTimeoutTicks": given["disconnectTimeoutTicks"] <= given["requestTimeoutTicks"],
        "fastReads": not given["fastReads"] or epoch.is_pbft,
        "leaseTicks": lease == 0 or (lease_fits_timeouts and not epoch.is_pbft),
        "linear": not given["linear"] or (epoch.is_pbft and not given["fastReads"]),
        "idempotencyKeysMax": given["idempotencyKeysMax"] == 0 or given["executionVersion"] >= 2,
        "admitsByParty": not given["admitsByParty"] or application_admits,
    }
    for name, holds in fits.items():
        check("C6", holds, f"the parameter {name} does not fit the other settings")


def cluster_id(file: dict[str, Value], epoch: Epoch) -> bytes:
    configuration = {
        name: value
        for name, value in (FIELD_DEFAULTS | file).items()
        if name not in ("moved", "links") and (name, value) not in (("engine", "pbft"), ("reads", "open"))
    }
    configuration["parameters"] = {
        name: value
        for name, value in epoch.parameters.items()
        if name not in LATER_PARAMETERS or value != LATER_PARAMETERS[name][0]
    }
    return sha256(b"narses/cluster\0", canonical_json(configuration).encode())


def verify_cluster(data: bytes, link_files: Iterable[bytes] = ()) -> Cluster:
    """Verify a cluster file, its links, and the links of its link files."""
    file = parse_json(file_text(data), "C1")
    first = read_configuration(file)
    genesis = file.get("genesis")
    is_restored = isinstance(genesis, dict) and "narses/restored" in genesis
    cluster = Cluster(cluster_id(file, first), [first], is_restored=is_restored)
    for link in file.get("links", []):
        add_link(cluster, base64.b64decode(link))
    for number, link_file in enumerate(link_files, start=1):
        with within(f"link file {number}"):
            add_link_file(cluster, link_file)
    return cluster


def cluster_facts(cluster: Cluster) -> Facts:
    epochs = []
    for epoch in cluster.epochs:
        facts: Facts = {"epoch": epoch.number, "f": epoch.f, "publicKeys": [key.hex() for key in epoch.keys]}
        if epoch.start:
            facts["start"] = {"seq": epoch.start.seq, "block": epoch.start.hash.hex()}
        epochs.append(facts)
    return {"clusterId": cluster.id.hex(), "epochs": epochs}


# ---- Block headers, attestations and epoch bounds ----


@dataclass(frozen=True)
class Header:
    hash: bytes
    seq: int
    parent: bytes
    time: int
    batch_digest: bytes
    bundle_root: bytes
    result_root: bytes
    state_root: bytes


def read_header(outer: Reader) -> Header:
    reader = Reader(outer.take(176), "block header")
    return Header(
        hash=sha256(b"narses/block\0", reader.data),
        seq=reader.u64(),
        parent=reader.hash(),
        time=reader.u64(),
        batch_digest=reader.hash(),
        bundle_root=reader.hash(),
        result_root=reader.hash(),
        state_root=reader.hash(),
    )


@dataclass(frozen=True)
class AttestedHeader:
    epoch: Epoch
    header: Header
    signers: list[int]

    def facts(self) -> Facts:
        return {
            "seq": self.header.seq,
            "block": self.header.hash.hex(),
            "timestampMs": self.header.time,
            "signers": self.signers,
            **ended_epoch(self.epoch, self.header, self.epoch.weak_quorum),
        }


def read_attested_header(reader: Reader, cluster: Cluster, tag: int) -> AttestedHeader:
    """Read and check the prefix, block header and attestations that begin every receipt, proof and link."""
    epoch = reader.prefix(tag, cluster.epochs[-1:] if tag == LINK_TAG else cluster.epochs)
    header = read_header(reader)
    count = reader.u16()
    needed = epoch.quorum if tag == LINK_TAG else epoch.weak_quorum
    check("W1", count == needed, f"the {reader.name} has {count} attestations instead of {needed}")
    is_receipt = tag in (RECEIPT_TAG, EXCERPT_TAG)
    signers: list[int] = []
    for _ in range(count):
        attestation = Reader(reader.take(112), "attestation")
        attestation.prefix(OUTCOME_TAG if is_receipt else CHECKPOINT_TAG, [epoch])
        sender, seq, block_hash = attestation.u16(), attestation.u64(), attestation.hash()
        check("W2", sender < epoch.n, f"the cluster has no replica {sender}")
        check("W3", not signers or sender > signers[-1], "the senders of the attestations do not ascend")
        check("W4", seq >= 1, f"replica {sender} attests block 0")
        check("W4", seq == header.seq, f"replica {sender} attests another slot")
        check("W5", block_hash == header.hash, f"replica {sender} attests another block")
        is_genuine = cluster.replica_signed(attestation.data, epoch.keys[sender])
        check("W6", is_genuine, f"the signature of replica {sender} is not valid for this cluster")
        signers.append(sender)
    if not is_receipt and epoch.start:
        check("E2", header.seq >= epoch.start.seq, "the checkpoints are for a block before their epoch")
    check_epoch_bounds(cluster, epoch, header)
    return AttestedHeader(epoch, header, signers)


def ordering_epoch(cluster: Cluster, signing: Epoch, header: Header) -> Epoch:
    ordering = signing
    while ordering.start and header.seq <= ordering.start.seq:
        ordering = cluster.epochs[ordering.number - cluster.epochs[0].number - 1]
    return ordering


def check_epoch_bounds(cluster: Cluster, signing: Epoch, header: Header) -> None:
    """Make the checks E1 and E3 to E6. The caller makes E2, which depends on the form."""
    if signing.end:
        check("E1", header.seq <= signing.end.seq, "the block comes after the end of the epoch that signed it")
    ordering = ordering_epoch(cluster, signing, header)
    if start := ordering.start:
        check("E3", header.time >= start.time, "the block's time is before the start of its epoch")
        check("E4", header.seq != start.seq + 1 or header.parent == start.hash, "the epoch starts after another block")
    if end := ordering.end:
        check("E5", header.time <= end.time, "the block's time is after the end of its epoch")
        check("E6", header.seq != end.seq or header.hash == end.hash, "the epoch ends with another block")


def ended_epoch(signing: Epoch, header: Header, keys_to_forge: int) -> Facts:
    if signing.end is None or signing.end.hash == header.hash:
        return {}
    return {"endedEpoch": {"epoch": signing.number, "keysToForge": keys_to_forge}}


def refuse_retired_keys(cluster: Cluster, facts: Facts) -> Facts:
    if ended := facts.get("endedEpoch"):
        is_enough = ended["keysToForge"] >= cluster.epochs[-1].weak_quorum
        check("E7", is_enough, f"fewer keys of epoch {ended['epoch']} can forge this than a receipt needs now")
    return facts


# ---- Bundles and results ----

KIND_NAMES = {1: "apply", 2: "query", 3: "change"}
KIND_FLAGS = 16 | 32


@dataclass(frozen=True)
class Operation:
    # The kind includes its flags.
    kind: int
    payload: bytes

    def hash(self, salt: bytes, result: bytes) -> bytes:
        entry = bytes([self.kind]) + len(self.payload).to_bytes(4, "big")
        return sha256(b"narses/operation\0", salt, entry, self.payload, result)

    @property
    def kind_name(self) -> str:
        return KIND_NAMES.get(self.kind & ~KIND_FLAGS, "")

    def value(self) -> Value:
        has_idempotency_key = self.kind_name == "apply" and self.payload.startswith(b"\xc1") and len(self.payload) > 33
        return json_form(decode_value(self.payload[33:] if has_idempotency_key else self.payload))


@dataclass(frozen=True)
class Bundle:
    digest: bytes
    public_key: bytes
    first_request_id: int
    operations: list[Operation]
    signature: bytes


def verify_bundle(cluster: Cluster, epoch: Epoch, data: bytes, bytes_max: int, operations_max: int) -> Bundle:
    check("U1", len(data) <= bytes_max, f"a bundle has more than {bytes_max} bytes")
    reader = Reader(data, "bundle")
    reader.prefix(BUNDLE_TAG, cluster.epochs[:1])
    key = reader.take(32)
    session = reader.unsigned(8)
    first_id, acknowledged_id, count = reader.u64(), reader.u64(), reader.u16()
    check("U2", int(float(session)) == session, "a bundle's session has more than 53 significant bits")
    check("U3", acknowledged_id < first_id, "a bundle acknowledges its own request")
    check("U4", 1 <= count <= operations_max, f"a bundle does not have 1 to {operations_max} operations")
    check("U5", first_id + count <= 2**53, "a request id is above 2^53 - 1")
    table = [(reader.u8(), reader.u32()) for _ in range(count)]
    kinds = [kind - (table[0][0] & KIND_FLAGS) for kind, _ in table]
    check("U6", all(kind in KIND_NAMES for kind in kinds), "an operation has an unknown kind or other flags")
    operations = [Operation(kind, reader.take(length)) for kind, length in table]
    signature = reader.take(64)
    reader.end()
    check("U7", epoch.listed_clients is None or key in epoch.listed_clients, "the client is not listed")
    check("U8", cluster.client_signed(data, key), "the client's signature is not valid for this cluster")
    return Bundle(sha256(data), key, first_id, operations, signature)


@dataclass(frozen=True)
class ResultList:
    digest: bytes
    results: list[bytes]


def read_result_list(reader: Reader) -> ResultList:
    start = reader.offset
    lengths = [reader.u32() for _ in range(reader.u16())]
    check("T2", all(length <= MIB for length in lengths), "a result has more than 1 MiB")
    check("T3", sum(lengths) <= 8 * MIB, "the results of a bundle have more than 8 MiB")
    results = [reader.take(length) for length in lengths]
    return ResultList(sha256(reader.data[start : reader.offset]), results)


def itemised_leaf(digest: bytes, public_key: bytes, first_request_id: int, count: int, root: bytes) -> bytes:
    return digest + public_key + first_request_id.to_bytes(8, "big") + count.to_bytes(2, "big") + root


def result_leaf(epoch: Epoch, bundle: Bundle, result_list: ResultList) -> bytes:
    count = len(bundle.operations)
    if not epoch.itemises or count == 1:
        return bundle.digest + result_list.digest
    salts = hashlib.shake_256(b"narses/salts\0" + bundle.signature).digest(16 * count)
    pairs = zip(bundle.operations, result_list.results, strict=False)
    nodes = [operation.hash(salts[16 * i : 16 * i + 16], result) for i, (operation, result) in enumerate(pairs)]
    while len(nodes) > 1:
        nodes = [sha256(*group) for group in itertools.batched(nodes, 8, strict=False)]
    return itemised_leaf(bundle.digest, bundle.public_key, bundle.first_request_id, count, b"".join(nodes))


def decode_result(data: bytes) -> Facts:
    reader = Reader(data, "result")
    status = reader.u8()
    check("T4", 1 <= status <= 5, f"a result has the unknown status {status}")
    if status in (2, 3):
        return decode_refused_result(status, decode_value(reader.rest()))
    emitted = {}
    if status in (4, 5):
        count = reader.u16()
        check("T5", 1 <= count <= 4096, "a result does not have 1 to 4,096 events")
        emitted["events"] = [json_form(decode_value(reader.take(reader.u32()))) for _ in range(count)]
    return {"status": "ok", "value": json_form(decode_value(reader.rest())), **emitted}


def decode_refused_result(status: int, value: Value) -> Facts:
    types = [str, str, dict] if status == 2 else [str, str]
    has_form = isinstance(value, list) and [type(item) for item in value] == types
    check("T6", has_form, "the code, message or data of a refusal has the wrong form")
    details = dict(zip(("code", "message", "data"), json_form(value), strict=False))
    return {"status": "rejected" if status == 2 else "not-executed", **details}


# ---- State paths ----

STUB_LENGTH = 0x80000020


@dataclass(frozen=True)
class StatePath:
    bits: int
    levels: list[bytes]
    page: bytes
    subpages: list[bytes]


def read_state_path(reader: Reader) -> StatePath:
    def read_page() -> bytes:
        length = reader.u32()
        check("P1", length <= 16 * MIB, "a page has more than 16 MiB")
        return reader.take(length)

    has_subpages, bits = divmod(reader.u8(), 128)
    levels = [reader.take(reader.u16()) for _ in range(reader.u8())]
    check("P1", len(levels) <= 5, "a state path has more than 5 levels")
    check("P1", all(len(level) <= 480 for level in levels), "a level of a state path has more than 480 bytes")
    page = read_page()
    count = reader.u8() if has_subpages else 0
    check("P1", not has_subpages or 1 <= count <= 57, "a state path does not have 1 to 57 subpages")
    return StatePath(bits, levels, page, [read_page() for _ in range(count)])


def bucket_of(state_key: bytes, bits: int) -> int:
    x = int.from_bytes(sha256(state_key)[:4], "big")
    if state_key.startswith(b"s/"):
        return (2 << (bits - 2)) + (x >> (34 - bits))
    if state_key.startswith(b"r/"):
        return (3 << (bits - 2)) + (x >> (34 - bits))
    return x >> (33 - bits)


def look_up(path: StatePath, state_key: bytes, header: Header) -> bytes | None:
    """Return the bytes that the state key has in the header's state, or None if it is absent there."""
    check("P2", 4 <= path.bits <= 20, "the bits of a state path are not from 4 to 20")
    check("P3", len(path.levels) == math.ceil(path.bits / 4), "the levels of a state path do not fit its bits")
    bucket = bucket_of(state_key, path.bits)
    # The root comes first, so that a forged page is refused before the work of reading it.
    check("P9", state_root(path, bucket) == header.state_root, "a state path does not lead to the block's state root")
    subpages = list(path.subpages)

    def take_subpage(expected_hash: bytes) -> bytes:
        check("P4", len(subpages) > 0 and sha256(subpages[0]) == expected_hash, "a subpage is missing or wrong")
        return subpages.pop(0)

    page = path.page
    digits = itertools.chain(sha256(state_key).hex()[8:], itertools.repeat("0"))
    while is_branch(page, bucket):
        child_hash = find_child(page, cell=16 + int(next(digits), 16))
        page = take_subpage(child_hash) if child_hash else b""
    is_stub, value = read_page_entries(page, bucket).get(state_key, (False, None))
    if is_stub and value:
        value = take_subpage(value)[8:]
    check("P7", len(subpages) == 0, "a state path has a spare subpage")
    return value


def is_branch(page: bytes, bucket: int) -> bool:
    return len(page) > 8 and (len(page) - 8) % 35 == 0 and page.startswith(bucket.to_bytes(4, "big") + bytes(4))


def find_child(branch: bytes, cell: int) -> bytes | None:
    for offset in range(8, len(branch), 35):
        if branch[offset] in (cell, cell >> 1, cell >> 2, cell >> 3):
            return branch[offset + 3 : offset + 35]
    return None


def read_page_entries(page: bytes, bucket: int) -> dict[bytes, tuple[bool, bytes]]:
    """Map each key of the page to whether its entry is a stub, and to its value."""
    entries: dict[bytes, tuple[bool, bytes]] = {}
    if not page:
        return entries
    reader = Reader(page, "page", "P5")
    found_bucket, count = reader.u32(), reader.u32()
    check("P5", found_bucket == bucket, "a page belongs to another bucket")
    check("P5", count >= 1, "a page has bytes but no entries")
    previous = None
    for _ in range(count):
        key_length, value_length = reader.u16(), reader.u32()
        key = reader.take(key_length)
        check("P6", 1 <= len(key) <= 512 and is_utf8(key), "a key in a page is not 1 to 512 bytes of UTF-8")
        check("P6", previous is None or key > previous, "the keys in a page do not ascend")
        is_stub = value_length == STUB_LENGTH
        entries[key] = (is_stub, reader.take(32 if is_stub else value_length))
        previous = key
    reader.end()
    return entries


def state_root(path: StatePath, bucket: int) -> bytes:
    node = sha256(path.page) if path.page else ZERO
    index = bucket
    for level, hashes in enumerate(path.levels):
        siblings = 2 ** min(4, path.bits - 4 * level) - 1
        check("P8", len(hashes) == 32 * siblings, "a level of a state path has the wrong length")
        at = 32 * (index % 16)
        node = sha256(hashes[:at], node, hashes[at:])
        index >>= 4
    return sha256(b"narses/state-root/1", bytes([path.bits]), node)


# ---- Receipts ----


@dataclass(frozen=True)
class Receipt:
    attested: AttestedHeader
    public_key: bytes
    first_request_id: int
    # The operations that the receipt shows and their results, by their position in the bundle.
    shown: dict[int, tuple[Operation, bytes]]
    operation_index: int
    is_excerpt: bool

    def facts(self, index: int) -> Facts:
        """Decode one operation of the bundle and its result, which can still refuse the receipt."""
        operation, result = self.shown[index]
        return {
            "operation": operation.value(),
            "result": decode_result(result),
            "kind": operation.kind_name,
            "client": sha256(self.public_key).hex(),
            "publicKey": self.public_key.hex(),
            "rid": self.first_request_id + index,
            **self.attested.facts(),
            "faults": "byzantine" if self.attested.epoch.is_pbft else "crash",
            **({"isExcerpt": True} if self.is_excerpt else {}),
        }


def read_receipt(cluster: Cluster, data: bytes) -> Receipt:
    reader = Reader(data, "receipt")
    is_excerpt = data[1:2] == bytes([EXCERPT_TAG])
    attested = read_attested_header(reader, cluster, EXCERPT_TAG if is_excerpt else RECEIPT_TAG)
    leaf_index, leaf_count = reader.u32(), reader.u32()
    check("R1", leaf_count <= 65_536, "the leaf count is above 65,536")
    check("R1", leaf_index < leaf_count, "the leaf index is not less than the leaf count")
    path = reader.take(32 * reader.u8())
    ordering = ordering_epoch(cluster, attested.epoch, attested.header)
    if is_excerpt:
        receipt, leaf = read_excerpt(reader, attested, ordering)
    else:
        receipt, leaf = read_whole_bundle(reader, cluster, attested, ordering)
    root = root_of_path(leaf, leaf_index, leaf_count, path)
    check("R4", root == attested.header.result_root, "the bundle and its results are not in the attested block")
    return receipt


def read_whole_bundle(
    reader: Reader, cluster: Cluster, attested: AttestedHeader, ordering: Epoch
) -> tuple[Receipt, bytes]:
    result_list = read_result_list(reader)
    index = reader.u16()
    check("R2", index < len(result_list.results), "the operation index has no result")
    bundle = verify_bundle(cluster, ordering, reader.rest(), bytes_max=32 * MIB, operations_max=65_535)
    check("R3", len(result_list.results) == len(bundle.operations), "the counts of operations and results differ")
    shown = dict(enumerate(zip(bundle.operations, result_list.results, strict=False)))
    receipt = Receipt(attested, bundle.public_key, bundle.first_request_id, shown, index, is_excerpt=False)
    return receipt, result_leaf(ordering, bundle, result_list)


def read_excerpt(reader: Reader, attested: AttestedHeader, ordering: Epoch) -> tuple[Receipt, bytes]:
    check("X1", ordering.itemises, "the epoch of the block has no excerpts")
    digest, key, first_id, count, index = reader.hash(), reader.take(32), reader.u64(), reader.u16(), reader.u16()
    check("X2", index < count, "the operation index is not in the bundle")
    check("X3", 1 <= first_id <= 2**53 - count, "a request id is not from 1 to 2^53 - 1")
    salt, kind = reader.take(16), reader.u8()
    check("X4", kind & ~KIND_FLAGS in KIND_NAMES, "the operation has an unknown kind")
    operation, result = Operation(kind, reader.take(reader.u32())), reader.take(reader.u32())
    check("X5", len(result) <= MIB, "the result has more than 1 MiB")
    node, position, width = operation.hash(salt, result), index, count
    while width > 1:
        position, place = divmod(position, 8)
        group = reader.take(32 * min(8, width - 8 * position))
        check("X6", group[32 * place : 32 * place + 32] == node, "the operation is not at its place in the bundle")
        node, width = sha256(group), math.ceil(width / 8)
    reader.end()
    receipt = Receipt(attested, key, first_id, {index: (operation, result)}, index, is_excerpt=True)
    return receipt, itemised_leaf(digest, key, first_id, count, node)


def root_of_path(leaf: bytes, index: int, width: int, path: bytes) -> bytes:
    node = sha256(b"\0", leaf)
    hashes = Reader(path, "path to the result root", "R4")
    while width > 1:
        if index % 2 == 1:
            node = sha256(b"\1", hashes.hash(), node)
        elif index < width - 1:
            node = sha256(b"\1", node, hashes.hash())
        index, width = index // 2, (width + 1) // 2
    hashes.end()
    return node


def verify_receipt(cluster: Cluster, data: bytes) -> Facts:
    """Verify the bytes of a receipt. The caller must compare the proven operation with the one that it expects."""
    receipt = read_receipt(cluster, data)
    return refuse_retired_keys(cluster, receipt.facts(receipt.operation_index))


# ---- State proofs ----


def verify_state(cluster: Cluster, data: bytes) -> Facts:
    """Verify the bytes of a state proof. The caller must compare the proven key with the one that it expects."""
    reader = Reader(data, "state proof")
    attested = read_attested_header(reader, cluster, STATE_TAG)
    refuse_retired_keys(cluster, attested.facts())
    key = reader.take(reader.u16())
    check("S1", 1 <= len(key) <= 510 and is_utf8(key), "the key is not 1 to 510 bytes of UTF-8")
    path = read_state_path(reader)
    reader.end()
    stored = look_up(path, b"a/" + key, attested.header)
    value = {} if stored is None else {"value": json_form(decode_value(stored))}
    return {"key": as_text(key), "present": stored is not None, **value, **attested.facts()}


# ---- Range proofs ----


@dataclass(frozen=True)
class KeyRange:
    # This has those of "prefix", "from" and "to" that are present.
    bounds: dict[str, bytes]
    reverse: bool
    limit: int

    @property
    def lowest(self) -> bytes:
        return self.bounds.get("prefix", self.bounds.get("from", b""))

    def is_below_end(self, key: bytes) -> bool:
        if "prefix" in self.bounds:
            return key.startswith(self.bounds["prefix"]) or key < self.bounds["prefix"]
        return "to" not in self.bounds or key < self.bounds["to"]

    def facts(self) -> Facts:
        bounds = {name: as_text(text) for name, text in self.bounds.items()}
        return {**bounds, "limit": self.limit, **({"reverse": True} if self.reverse else {})}


def read_range_text(reader: Reader) -> bytes:
    text = reader.take(reader.u16())
    check("Q3", 1 <= len(text) <= 512 and is_utf8(text), "a bound or a state key is not 1 to 512 bytes of UTF-8")
    return text


def read_key_range(reader: Reader) -> KeyRange:
    flags = reader.u8()
    check("Q2", flags < 16, "the range has an unknown flag")
    bounds = {name: read_range_text(reader) for name, flag in (("prefix", 1), ("from", 2), ("to", 4)) if flags & flag}
    check("Q5", "prefix" not in bounds or len(bounds) == 1, "the range has a prefix and another bound")
    limit = reader.u16()
    check("Q6", 1 <= limit <= 1000, "the limit is not from 1 to 1,000")
    return KeyRange(bounds, reverse=bool(flags & 8), limit=limit)


def verify_range(cluster: Cluster, data: bytes) -> Facts:
    """Verify the bytes of a range proof. The caller must compare the proven range with the one that it expects."""
    reader = Reader(data, "range proof")
    attested = read_attested_header(reader, cluster, RANGE_TAG)
    refuse_retired_keys(cluster, attested.facts())
    check("Q1", attested.epoch.parameters["orderedKeys"], "the cluster keeps no index of its keys")
    key_range = read_key_range(reader)
    count = reader.u16()
    check("Q4", count <= 2000, "the proof has more than 2,000 state paths")
    paths = {read_range_text(reader): read_state_path(reader) for _ in range(count)}
    reader.end()
    already_read: set[bytes] = set()

    def read(state_key: bytes) -> bytes | None:
        check("Q7", state_key in paths, "the proof lacks a state path")
        check("Q8", state_key not in already_read, "the index leads to a state key twice")
        already_read.add(state_key)
        return look_up(paths[state_key], state_key, attested.header) if state_key in paths else None

    entries = []
    for key in itertools.islice(walk_index(key_range, read), key_range.limit):
        stored = read(b"a/" + key)
        check("Q12", stored is not None, "the index has a key that the state lacks")
        if stored is not None:
            entries.append({"key": as_text(key), "value": json_form(decode_value(stored))})
    return {"range": key_range.facts(), "entries": entries, **attested.facts()}


def walk_index(key_range: KeyRange, read: Callable[[bytes], bytes | None]) -> Iterator[bytes]:
    """Yield the keys of the range. A node is read only when the caller asks for a key that may be in it."""
    # The walk can be deeper than Python's stack, so this list holds the ids of the nodes that are still to visit.
    pending = [0]
    while pending:
        node_id = pending.pop()
        node = read(b"i/a/%d" % node_id)
        check("Q9", node is not None or node_id == 0, "a node of the index is absent")
        if node is None:
            continue
        is_inner, keys, children = read_index_node(node)
        positions = positions_in_range(key_range, keys, is_inner)
        if is_inner:
            pending.extend(children[position] for position in reversed(positions))
        else:
            yield from (index_key(keys[position]) for position in positions)


def read_index_node(node: bytes) -> tuple[bool, list[bytes], list[int]]:
    reader = Reader(node, "index node", "Q10")
    kind = reader.u8()
    check("Q10", kind in (1, 2), "a node of the index has an unknown kind")
    is_inner = kind == 2
    reader.u32()
    keys, children = [], []
    for _ in range(reader.u16()):
        keys.append(reader.take(reader.u16()))
        if is_inner:
            children.append(reader.u32())
    reader.end()
    return is_inner, keys, children


def index_key(key: bytes) -> bytes:
    check("Q11", is_utf8(key), "a key in the index is not valid UTF-8")
    return key


def positions_in_range(key_range: KeyRange, keys: list[bytes], is_inner: bool) -> range:
    def search(low: int, test: Callable[[bytes], bool]) -> int:
        high = len(keys)
        while low < high:
            middle = (low + high) // 2
            if test(keys[middle]):
                low = middle + 1
            else:
                high = middle
        return low

    first = search(0, lambda key: key < key_range.lowest)
    if is_inner and not (first < len(keys) and keys[first] == key_range.lowest):
        first = max(0, first - 1)
    low = min(1, len(keys)) if is_inner and first == 0 else first
    end = search(low, lambda key: key_range.is_below_end(index_key(key)))
    return range(first, end)[::-1] if key_range.reverse else range(first, end)


# ---- Epoch links ----


def add_link(cluster: Cluster, link: bytes) -> None:
    """Verify the link that ends the latest known epoch, and add the next epoch to the cluster."""
    ending = cluster.epochs[-1]
    with within(f"the link that ends epoch {ending.number}"):
        reader = Reader(link, "link")
        header = read_attested_header(reader, cluster, LINK_TAG).header
        path = read_state_path(reader)
        reader.end()
        try:
            stored = look_up(path, b"s/epoch/%d" % (ending.number + 1), header)
        except Refusal:
            stored = look_up(path, b"c/epoch/%d" % (ending.number + 1), header)
        check("L1", stored is not None, "the state has no record of the next epoch")
        record = parse_json(as_text(stored or b""), "L2")
        has_form = (
            isinstance(record, dict)
            and is_integer(record.get("from"))
            and is_integer(record.get("firstView"))
            and is_string(record.get("config"))
        )
        check("L2", has_form, "the record of the next epoch has the wrong form")
        following = read_configuration(parse_json(record["config"], "L2"))
        check("L3", record["from"] == header.seq, "the next epoch starts after another block")
        check("L4", following.number == ending.number + 1, "the configuration is not that of the next epoch")
    ending.end = following.start = header
    cluster.epochs.append(following)
    cluster.links.append(link)


def add_link_file(cluster: Cluster, data: bytes) -> None:
    file = parse_json(file_text(data), "L5")
    has_form = (
        has_exactly(file, "version", "clusterId", "after", "links")
        and is_integer(file["version"], 1, 1)
        and is_string(file["clusterId"])
        and is_integer(file["after"])
        and is_links(file["links"])
    )
    check("L5", has_form, "the JSON is not a link file")
    known = cluster.epochs[-1].number - file["after"]
    if known >= 0 and file["clusterId"] == cluster.id.hex():
        for link in file["links"][known:]:
            add_link(cluster, base64.b64decode(link))


# ---- Certificates ----

PREPARE, COMMIT = 1, 2


@dataclass(frozen=True)
class Vote:
    phase: int
    view: int
    seq: int
    batch_digest: bytes


@dataclass(frozen=True)
class Frame:
    data: bytes
    sender: int
    votes: list[Vote]


def read_frame(reader: Reader, epoch: Epoch) -> Frame:
    start = reader.offset
    reader.prefix(FRAME_TAG, [epoch])
    sender, count = reader.u16(), reader.u8()
    check("V2", sender < epoch.n, f"the cluster has no replica {sender}")
    check("V2", 1 <= count <= epoch.frame_votes_max, f"a frame does not have 1 to {epoch.frame_votes_max} votes")
    votes = [Vote(reader.u8(), reader.u64(), reader.u64(), reader.hash()) for _ in range(count)]
    check("V2", all(vote.phase in (PREPARE, COMMIT) for vote in votes), "a vote has an unknown phase")
    check("V2", all(vote.seq >= 1 for vote in votes), "a vote is for block 0")
    reader.take(64)
    return Frame(reader.data[start : reader.offset], sender, votes)


def verify_certificate(reader: Reader, cluster: Cluster, epoch: Epoch, header: Header) -> None:
    def read_count(length: int) -> int:
        count = reader.unsigned(length)
        check("V1", count <= epoch.n, "the certificate has more frames or references than there are replicas")
        return count

    commit = Vote(COMMIT, view=reader.u64(), seq=reader.u64(), batch_digest=reader.hash())
    check("V1", commit.seq >= 1, "the certificate is for block 0")
    frames = [read_frame(reader, epoch) for _ in range(read_count(4))]
    references = [(reader.u32(), reader.u8()) for _ in range(read_count(2))]
    check("V3", len({frame.data for frame in frames}) == len(frames), "the certificate lists a frame twice")
    first_uses = list(dict.fromkeys(frame for frame, _ in references))
    check("V3", first_uses == list(range(len(frames))), "the frames are not those of the references, in their order")
    check("V3", all(vote < len(frames[frame].votes) for frame, vote in references), "a reference names no vote")
    if not epoch.is_pbft:
        return

    check("V4", commit.seq == header.seq, "the certificate is for another slot")
    check("V4", commit.batch_digest == header.batch_digest, "the certificate is for another batch")
    votes = [frames[frame].votes[vote] for frame, vote in references]
    check("V5", all(vote == commit for vote in votes), "a vote is not the COMMIT that the certificate names")
    senders = [frames[frame].sender for frame, _ in references]
    check("V6", len(set(senders)) == len(senders), "the certificate counts a replica twice")
    for frame in frames:
        is_genuine = cluster.replica_signed(frame.data, epoch.keys[frame.sender])
        check("V7", is_genuine, f"the vote of replica {frame.sender} is not validly signed for this cluster")
    check("V8", len(references) >= epoch.quorum, "the certificate has fewer votes than a quorum")


# ---- Blocks ----


@dataclass(frozen=True)
class Block:
    epoch: Epoch
    header: Header
    has_certificate: bool
    result_lists: list[ResultList]
    batch_time: int
    bundles: list[Bundle]


def read_block(cluster: Cluster, data: bytes) -> Block:
    """Read a block, and make the checks that do not depend on its place in a chain."""
    reader = Reader(data, "block")
    epoch = reader.prefix(BLOCK_TAG, cluster.epochs)
    header = read_header(reader)
    flag = reader.u8()
    check("B1", flag in (0, 1), "the byte before the certificate is neither 0 nor 1")
    if flag == 1:
        verify_certificate(reader, cluster, epoch, header)
    result_lists = [read_result_list(reader) for _ in range(reader.u16())]
    longest = max((len(each.results) for each in result_lists), default=0)
    check("T1", longest <= max(2, epoch.parameters["bundleOperationsMax"]), "a result list is too long")
    batch_time, bundles = (0, []) if header.batch_digest == ZERO else read_batch(reader, cluster, epoch, header)
    reader.end()
    if epoch.start:
        check("E2", header.seq > epoch.start.seq, "the block comes before the epoch that signed it")
    check_epoch_bounds(cluster, epoch, header)
    return Block(epoch, header, flag == 1, result_lists, batch_time, bundles)


def read_batch(reader: Reader, cluster: Cluster, epoch: Epoch, header: Header) -> tuple[int, list[Bundle]]:
    limits = epoch.parameters
    reader.prefix(BATCH_TAG, [epoch])
    time, count = reader.u64(), reader.u16()
    lengths = [reader.u32() for _ in range(count)]
    check("B2", sum(lengths) <= limits["batchBytesMax"], "the batch has too many bytes")
    bundles = [
        verify_bundle(cluster, epoch, reader.take(length), limits["bundleBytesMax"], limits["bundleOperationsMax"])
        for length in lengths
    ]
    operations = sum(len(bundle.operations) for bundle in bundles)
    check("B2", operations <= limits["batchOperationsMax"], "the batch has too many operations")
    numbers = epoch.number.to_bytes(4, "big") + time.to_bytes(8, "big") + count.to_bytes(2, "big")
    digest = sha256(b"narses/batch\0", cluster.id, numbers, *(bundle.digest for bundle in bundles))
    check("B3", digest == header.batch_digest, "the batch is not the one that the header names")
    return time, bundles


def check_genesis(block: Block) -> None:
    header = block.header
    check("B6", not block.has_certificate, "block 0 has a certificate")
    check("B7", header.time == 0, "block 0 has a time")
    check("B7", header.batch_digest == ZERO, "block 0 has a batch")
    check("B7", len(block.result_lists) == 0, "block 0 has results")
    check("B7", header.bundle_root == header.result_root == sha256(), "block 0 has a root that is not empty")


def check_later_block(block: Block, previous: Header | None) -> None:
    header = block.header
    check("B6", block.has_certificate, "the block has no certificate")
    if previous:
        check("B8", header.time == max(block.batch_time, previous.time), "the block has the wrong time")
    else:
        check("B8", header.time >= block.batch_time, "the block's time is before that of its batch")

    operation_counts = [len(bundle.operations) for bundle in block.bundles]
    result_counts = [len(each.results) for each in block.result_lists]
    timer_counts = result_counts[len(operation_counts) :]
    check("B9", result_counts[: len(operation_counts)] == operation_counts, "the results do not fit the bundles")
    check("B9", len(timer_counts) <= 1, "the block has several result lists of timers")
    check("B9", 0 not in timer_counts, "the result list of the timers is empty")

    digests = [bundle.digest for bundle in block.bundles]
    check("B10", merkle_root(digests) == header.bundle_root, "the bundle root is wrong")
    leaves = [result_leaf(block.epoch, *pair) for pair in zip(block.bundles, block.result_lists, strict=False)]
    leaves += [ZERO + timers.digest for timers in block.result_lists[len(block.bundles) :]]
    check("B11", merkle_root(leaves) == header.result_root, "the result root is wrong")


def verify_chain(
    cluster: Cluster, blocks: Iterable[bytes], parent: bytes = ZERO, confirmations: Iterable[Header] = ()
) -> Facts:
    """Verify consecutive blocks after the parent hash. The chain must contain each header of `confirmations`."""
    unconfirmed = {(header.seq, header.hash) for header in confirmations}
    totals = {"blocks": 0, "bundles": 0, "operations": 0}
    last: Block | None = None
    for data in blocks:
        previous = last.header if last else None
        with within(f"the block after block {previous.seq}" if previous else "the first block"):
            last = read_block(cluster, data)
            header = last.header
            check("B4", header.parent == (previous.hash if previous else parent), "the block has another parent")
            if previous:
                check("B5", header.seq == previous.seq + 1, f"the block has the number {header.seq}")
            else:
                check("B5", (header.seq == 0) == (parent == ZERO), "the block's number does not fit its parent")
            if header.seq == 0:
                check_genesis(last)
            else:
                check_later_block(last, previous)
        unconfirmed.discard((header.seq, header.hash))
        totals["blocks"] += 1
        totals["bundles"] += len(last.bundles)
        totals["operations"] += sum(len(bundle.operations) for bundle in last.bundles)
    if last is None:
        raise Refusal("B5", "the chain has no block")
    check("A10", len(unconfirmed) == 0, "the chain lacks the block of a receipt")

    head = last.header
    has_votes = last.has_certificate and last.epoch.is_pbft
    return {
        **totals,
        "head": {
            "seq": head.seq,
            "hash": head.hash.hex(),
            "stateRoot": head.state_root.hex(),
            "timestampMs": head.time,
        },
        **(ended_epoch(last.epoch, head, last.epoch.quorum) if has_votes else {}),
    }


# ---- Archives ----

SEGMENT_BYTES_MAX = 37_748_729


@dataclass(frozen=True)
class Segment:
    archive_start: int
    blocks: dict[int, bytes]


def load_segment(directory: Path, first: int) -> Segment:
    name = f"{first:015}.blocks"
    with within(name):
        data = read_up_to(directory / name, SEGMENT_BYTES_MAX + 1)
        check("A2", 27 <= len(data) <= SEGMENT_BYTES_MAX, "the segment does not have 27 to 37,748,729 bytes")
        reader = Reader(data, "segment", "A5")
        text, format_number, start, checksum = reader.take(15), reader.u8(), reader.unsigned(6), reader.u32()
        check("A3", checksum == zlib.crc32(data[:22]), "the first checksum is wrong")
        check("A4", text == b"NARSES ARCHIVE\n", "the file is not a segment of an archive")
        check("A4", format_number == 1, f"the segment has the unknown format {format_number}")
        blocks: dict[int, bytes] = {}
        while reader.remaining() > 0:
            number = first + len(blocks)
            length, checksum = reader.u32(), reader.u32()
            blocks[number] = reader.take(length)
            check("A5", checksum == zlib.crc32(b"%d" % number + blocks[number]), f"block {number} is damaged")
        return Segment(start, blocks)


def archived_blocks(directory: Path) -> Iterator[tuple[int, bytes]]:
    """Yield the number and the bytes of each block of the archive's span."""
    files = (path for path in directory.iterdir() if matches(r"[0-9]{15}\.blocks", path.name) and path.is_file())
    names = sorted(int(path.stem) for path in files)
    check("A1", len(names) > 0, "the directory has no segment")
    segment = load_segment(directory, names[-1])
    span = range(segment.archive_start, names[-1] + len(segment.blocks))
    for number in span:
        if number not in segment.blocks and number >= names[0]:
            segment = load_segment(directory, names[bisect.bisect_right(names, number) - 1])
        check("A6", number in segment.blocks, f"the archive lacks block {number}")
        if number in segment.blocks:
            yield number, segment.blocks[number]


def with_links_of_archive(trusted: Cluster, directory: Path) -> Cluster:
    """Return the trusted cluster with the later epochs that the archive's own cluster file proves."""
    if not (directory / "cluster.json").is_file():
        return trusted
    with within("the archive"):
        own = read_cluster(directory / "cluster.json")
    check("A8", own.id == trusted.id, "the archive belongs to another cluster")
    shared = min(len(own.epochs), len(trusted.epochs)) - 1
    check("A9", own.epochs[shared].start == trusted.epochs[shared].start, "the archive has another history of epochs")
    extended = copy.deepcopy(trusted)
    for link in own.links[len(trusted.links) :]:
        add_link(extended, link)
    return extended


def verify_archive(trusted: Cluster, directory: Path, receipt_file: bytes | None = None) -> tuple[Facts, int | None]:
    """Verify an archive. The second result is the number of the last block that a receipt confirms."""
    cluster = with_links_of_archive(trusted, directory)
    confirmations = []
    for document in read_documents(receipt_file)[0] if receipt_file is not None else []:
        with within(f"line {document.line} of the receipt file"):
            receipt = read_receipt(cluster, document.receipt)
            receipt.facts(receipt.operation_index)
        confirmations.append(receipt.attested.header)

    numbered = archived_blocks(directory)
    start, first_block = next(numbered, (None, b""))
    check("A6", start is not None, "the archive starts after its last block")
    first = read_block(cluster, first_block).header
    check("A7", first.seq == start, "the first block is not the one that the archive starts with")
    blocks = itertools.chain([first_block], (block for _, block in numbered))
    facts = verify_chain(cluster, blocks, ZERO if start == 0 else first.parent, confirmations)
    return refuse_retired_keys(cluster, facts), max((header.seq for header in confirmations), default=None)


# ---- Receipt files and state files ----

STATE_FILE_BYTES_MAX = 32 * MIB
WHITE_SPACE = "\t-\r \xa0\u1680\u2000-\u200a\u2028\u2029\u202f\u205f\u3000\ufeff"
NOT_WHITE_SPACE = re.compile(f"[^{WHITE_SPACE}]")
BASE64_PROOF = re.compile(f'[{WHITE_SPACE}]*+"?(AW[A-Za-z0-9+/]++)={{0,2}}"?[{WHITE_SPACE}]*+')


def bare_proof(data: bytes, text: str) -> bytes | None:
    """Return the bytes of the proof if the file holds nothing else, either as it is or in base64."""
    if data.startswith(b"\1"):
        return data
    match = BASE64_PROOF.fullmatch(text)
    return decode_base64(match[1]) if match else None


def parse_document(text: str) -> Value:
    """Parse a text that must count as JSON."""

    def finite_number(digits: str) -> int | float:
        number = json_number(digits)
        check("J3", math.isfinite(number), "a number rounds to an infinity")
        return number

    # The text is measured before parsing. Without these two escapes, every string ends at the next quotation mark.
    unescaped = text.replace("\\\\", "").replace('\\"', "")
    depth = values = 0
    for token in re.finditer(r'"[^"]*"|([\[{])|([\]}])|(,)', unescaped):
        depth += bool(token[1]) - bool(token[2])
        values += bool(token[1] or token[3])
        check("J4", values <= 2**20, "the text has more than 1,048,576 values")
        check("J2", depth <= 64, "more than 64 arrays and objects are nested")
        if depth <= 0:
            break
    return parse_json(text, "J1", finite_number)


def document_texts(text: str) -> Iterator[tuple[int, str]]:
    """Yield the first line's number and the text of each document, which is one line or is pretty-printed."""
    number, start, end = 1, 0, 0
    while match := NOT_WHITE_SPACE.search(text, end):
        number += text.count("\n", start, match.start())
        start = text.rfind("\n", 0, match.start()) + 1
        closing = text.find("\n}", start) if text.startswith(("{\n", "{\r\n"), start) else -1
        end = text.find("\n", start if closing == -1 else closing + 1)
        if end == -1:
            end = len(text)
        yield number, text[start:end]


@dataclass(frozen=True)
class Document:
    line: int
    fields: dict[str, Value]
    body: dict[str, Value]
    is_answer: bool
    receipt: bytes
    payments: dict[str, int] | None


def read_documents(data: bytes) -> tuple[list[Document], bool]:
    """Make the checks F1 to F5. The second result says whether the last line was cut off."""
    check("F1", len(data) <= FILE_BYTES_MAX, "the file has more than 512 MiB")
    text = file_text(data)
    if (bare := bare_proof(data, text)) is not None:
        return [Document(1, {}, {}, False, bare, None)], False
    try:
        whole = parse_document(text)
    except Refusal:
        pass
    else:
        return read_outcomes(1, whole), False

    documents: list[Document] = []
    lines = document_texts(text)
    for number, line in lines:
        with within(f"line {number}"):
            try:
                fields = parse_document(line)
            except Refusal:
                if documents and next(lines, None) is None:
                    return documents, True
                raise
            documents += read_outcomes(number, fields)
    check("F2", len(documents) > 0, "the file has no document")
    return documents, False


def read_outcomes(line: int, fields: Value) -> list[Document]:
    """The answer to a forwarded bundle has a document for each operation. Any other text is one document."""
    is_list = has_exactly(fields, "outcomes") and isinstance(fields["outcomes"], list) and fields["outcomes"] != []
    return [read_document(line, each) for each in (fields["outcomes"] if is_list else [fields])]


def read_document(line: int, fields: Value) -> Document:
    check("F2", isinstance(fields, dict), "the document is not an object")
    is_answer = "result" in fields or "error" in fields or ("seq" in fields and "type" not in fields)
    body = fields if fields.get("error") is None else fields["error"]
    is_receipt = has_type(fields, "narses-receipt") or has_exactly(fields, "receipt")
    check("F3", is_answer or is_receipt, "the document is not a receipt of version 1")
    check("F4", has_receipt(body), "the document has no receipt in base64")
    payments = None
    if not is_answer and "payments" in fields:
        payments = fields["payments"]
        if isinstance(payments, list):
            payments = {str(position): index for position, index in enumerate(payments)}
        has_form = isinstance(payments, dict) and all(map(is_integer, payments.values()))
        check("F5", has_form, "the payments are not positions of operations")
    return Document(line, fields, body, is_answer, decode_base64(body["receipt"]), payments)


def has_type(fields: Value, name: str) -> bool:
    return isinstance(fields, dict) and fields.get("type") == name and is_integer(fields.get("version"), 1, 1)


def has_receipt(body: Value) -> bool:
    return isinstance(body, dict) and matches("[A-Za-z0-9+/]+={0,2}", body.get("receipt"))


def decode_base64(text: str) -> bytes:
    digits = text.rstrip("=")
    if len(digits) % 4 == 1:
        digits = digits[:-1]
    return base64.b64decode(digits + "==")


def verify_receipt_file(cluster: Cluster, data: bytes) -> Facts:
    """Verify a receipt file or a gateway's answer. The caller must compare each proven operation with its own."""
    documents, is_cut_off = read_documents(data)
    proven = []
    for document in documents:
        with within(f"line {document.line}"):
            proven.append({"line": document.line, **verify_document(cluster, document)})
    return {"documents": proven, **({"cutOff": True} if is_cut_off else {})}


def verify_document(cluster: Cluster, document: Document) -> Facts:
    receipt = read_receipt(cluster, document.receipt)
    refuse_retired_keys(cluster, receipt.attested.facts())
    if document.payments is not None:
        return {"payments": prove_payments(receipt, document.payments)}
    facts = receipt.facts(receipt.operation_index)
    if document.is_answer:
        check_answer(document, facts)
    return {"receipt": facts}


def prove_payments(receipt: Receipt, payments: dict[str, int]) -> Facts:
    operations = {index: receipt.facts(index) for index in receipt.shown}
    check("F6", all(index in operations for index in payments.values()), "the receipt does not show a payment")
    named = {name: operations[index] for name, index in payments.items()}
    check("F7", all(facts["kind"] != "query" for facts in named.values()), "a payment is a query")
    return named


def check_answer(answer: Document, facts: Facts) -> None:
    seq, result = answer.body.get("seq"), facts["result"]
    check("F8", seq is None or same_json(seq, facts["seq"]), "the answer names another block than its receipt")
    if result["status"] == "ok":
        has_result = "result" in answer.fields and same_json(answer.fields["result"], result["value"])
        check("F9", has_result, "the answer does not have the result that its receipt proves")
        check("F9", "code" not in answer.body, "the answer is a refusal, but its receipt proves a success")
    else:
        check("F9", answer.body.get("code") == result["code"], "the answer lacks the code that its receipt proves")
        check("F9", "result" not in answer.fields, "the answer has a result, but its receipt proves a refusal")


def verify_state_file(cluster: Cluster, data: bytes) -> Facts:
    check("F10", len(data) <= STATE_FILE_BYTES_MAX, "the file has more than 32 MiB")
    text = file_text(data)
    if (bare := bare_proof(data, text)) is not None:
        return verify_state(cluster, bare)
    fields = parse_document(text)
    check("F11", has_type(fields, "narses-state-receipt"), "the document is not a state proof of version 1")
    check("F11", has_receipt(fields), "the document has no proof in base64")
    return verify_state(cluster, decode_base64(fields["receipt"]))


# ---- Reading files ----


def read_up_to(path: Path, length: int) -> bytes:
    with path.open("rb") as file:
        return file.read(length)


def read_file(path: Path) -> bytes:
    data = read_up_to(path, FILE_BYTES_MAX + 1)
    check("F1", len(data) <= FILE_BYTES_MAX, "the file has more than 512 MiB")
    return data


def read_cluster(path: Path) -> Cluster:
    """Read and verify a cluster file, with the link files beside it."""
    link_files = (path.with_name(f"{path.name}.links.{number}") for number in itertools.count(1))
    with within("the cluster file"):
        return verify_cluster(read_file(path), map(read_file, itertools.takewhile(Path.is_file, link_files)))


# ---- The command line ----

EXAMPLES = """\
examples:
  narses_verify.py receipt --cluster cluster.json receipt.json
  narses_verify.py receipt --cluster cluster.json --json gateway-answer.json
  narses_verify.py state --cluster cluster.json balance.json
  narses_verify.py archive --cluster cluster.json --receipt receipt.json archive/

exit codes:
  0  The input is valid. Compare what it proves with what you expect.
  1  The input is refused. The page "Proof formats" of the manual explains the label.
  2  There is no verdict, because the command is wrong or a file cannot be read.
"""


def inert(text: str) -> str:
    """Escape everything but printable ASCII, so that no text can control or deceive a terminal."""
    return re.sub("[^ -~]", lambda match: json.dumps(match[0])[1:-1], text)


class Parser(argparse.ArgumentParser):
    def error(self, message: str) -> NoReturn:
        super().error(inert(message))


def block_hash(text: str) -> bytes:
    if not matches(HEX_32_BYTES, text):
        raise argparse.ArgumentTypeError("a block hash has 64 lower-case hex digits")
    return bytes.fromhex(text)


def command_line() -> Parser:
    parser = Parser(
        description="Verify a proof of a Narses cluster offline, and print what it proves.",
        epilog=EXAMPLES,
        formatter_class=argparse.RawDescriptionHelpFormatter,
    )
    forms = parser.add_subparsers(dest="form", required=True, metavar="FORM")

    def add_form(name: str, summary: str, *, needs_cluster: bool = True) -> Parser:
        form = forms.add_parser(name, help=summary, description=f"Verify {summary}.")
        form.add_argument("--json", action="store_true", help="print the verdict as one line of JSON")
        if needs_cluster:
            form.add_argument("--cluster", type=Path, required=True, help="the cluster file that you trust")
        return form

    for name, summary in (("receipt", "a receipt file or a gateway's answer"), ("state", "a state file")):
        form = add_form(name, summary)
        form.add_argument("--binary", action="store_true", help="accept only the bytes of one proof, and no other form")
        form.add_argument("file", type=Path)
    add_form("range", "the bytes of a range proof").add_argument("file", type=Path)
    form = add_form("archive", "the blocks of an archive")
    form.add_argument("--receipt", type=Path, help="a receipt file whose blocks the archive must contain")
    form.add_argument("directory", type=Path)
    form = add_form("chain", "consecutive blocks, each in a file of its own")
    form.add_argument("--parent", type=block_hash, default=ZERO, help="the hash of the block before the first one")
    form.add_argument("blocks", type=Path, nargs="+", metavar="block")
    add_form("cluster", "a cluster file and its epoch links")
    add_form("value", "the bytes of a MessagePack value", needs_cluster=False).add_argument("file", type=Path)
    form = add_form("signature", "an Ed25519 signature, given as three binary files", needs_cluster=False)
    for name in ("key", "message", "signature"):
        form.add_argument(name, type=Path)
    return parser


def verify_arguments(arguments: argparse.Namespace) -> tuple[Facts, list[str]]:
    """Verify what the command line names. Return what it proves, and warnings about what it does not prove."""
    if arguments.form == "signature":
        return verify_signature(*map(read_file, (arguments.key, arguments.message, arguments.signature))), []
    if arguments.form == "value":
        return {"value": json_form(decode_value(read_up_to(arguments.file, 4 * MIB + 1)))}, []
    cluster = read_cluster(arguments.cluster)
    try:
        return verify_with(cluster, arguments)
    except Refusal as refusal:
        # A proof does not name its cluster, so one from before a restore looks forged to the restored cluster.
        if cluster.is_restored:
            refusal.reason += ". This cluster was restored; verify an older proof with the old cluster's last file"
        raise


def verify_with(cluster: Cluster, arguments: argparse.Namespace) -> tuple[Facts, list[str]]:
    match arguments.form:
        case "cluster":
            return cluster_facts(cluster), []
        case "chain":
            facts = verify_chain(cluster, map(read_file, arguments.blocks), arguments.parent)
            return facts, chain_warnings(cluster, facts, confirmed=None)
        case "archive":
            receipt_file = read_file(arguments.receipt) if arguments.receipt else None
            facts, confirmed = verify_archive(cluster, arguments.directory, receipt_file)
            return facts, chain_warnings(cluster, facts, confirmed)
        case "receipt" if arguments.binary:
            facts = verify_receipt(cluster, read_file(arguments.file))
        case "receipt":
            facts = verify_receipt_file(cluster, read_file(arguments.file))
        case "state" if arguments.binary:
            facts = verify_state(cluster, read_file(arguments.file))
        case "state":
            facts = verify_state_file(cluster, read_up_to(arguments.file, STATE_FILE_BYTES_MAX + 1))
        case _:
            facts = verify_range(cluster, read_file(arguments.file))
    return facts, proof_warnings(facts)


def statements(facts: Facts) -> Iterator[tuple[str, Facts]]:
    """Yield each proven statement with a heading. Only a receipt file has more than one."""
    if "documents" not in facts:
        yield "", facts
    for document in facts.get("documents", []):
        if "receipt" in document:
            yield f"line {document['line']}", document["receipt"]
        for name, payment in document.get("payments", {}).items():
            yield f"line {document['line']}, payment {json.dumps(name)}", payment


def proof_warnings(facts: Facts) -> list[str]:
    warnings = []
    for _, statement in statements(facts):
        if len(statement.get("signers", [])) == 1:
            warnings.append("One replica has signed alone, so this is only that replica's word.")
        if statement.get("isExcerpt"):
            warnings.append("This excerpt lacks the client's signature. The replicas attest which key has signed.")
        if ended := statement.get("endedEpoch"):
            warnings.append(
                f"Epoch {ended['epoch']} has ended. Anybody with {ended['keysToForge']} of its retired keys "
                "could have made this proof later."
            )
    if any("payments" in document for document in facts.get("documents", [])):
        warnings.append("Nobody has signed the ids of the payments.")
    if "range" in facts and len(facts["entries"]) == facts["range"]["limit"]:
        warnings.append("The entries reach the limit, so more may follow.")
    if facts.get("cutOff"):
        warnings.append("The last line is cut off, and was skipped.")
    return list(dict.fromkeys(warnings))


def chain_warnings(cluster: Cluster, facts: Facts, confirmed: int | None) -> list[str]:
    warnings = [*proof_warnings(facts), "Later blocks may have been withheld."]
    if confirmed != facts["head"]["seq"]:
        blocks = "these blocks" if confirmed is None else f"the blocks after block {confirmed}"
        has_votes = all(epoch.is_pbft for epoch in cluster.epochs)
        unproven = "results and state roots" if has_votes else "order, results and state roots"
        warnings.append(f"No receipt confirms {blocks}. Their {unproven} may have been rewritten.")
    return warnings


def print_proven(facts: Facts, warnings: list[str]) -> None:
    print("valid")
    for heading, statement in statements(facts):
        if heading:
            print(f"{heading}:")
        for name, value in statement.items():
            # `json.dumps` writes only printable ASCII, and quotes every text that comes from the input.
            print(f"  {name:<12} {json.dumps(value)}")
    for warning in warnings:
        print(f"warning: {warning}")


def main(argv: Sequence[str] | None = None) -> int:
    arguments = command_line().parse_args(argv)
    try:
        facts, warnings = verify_arguments(arguments)
    except Refusal as refusal:
        if arguments.json:
            print(json.dumps({"valid": False, "refusedBy": refusal.label, "reason": refusal.reason}))
        else:
            print(f"refused by {refusal}", file=sys.stderr)
        return 1
    except OSError as error:
        print(f"error: {inert(str(error))}", file=sys.stderr)
        return 2
    if arguments.json:
        print(json.dumps({"valid": True, "proves": facts, "warnings": warnings}))
    else:
        print_proven(facts, warnings)
    return 0


if __name__ == "__main__":
    sys.exit(main())
