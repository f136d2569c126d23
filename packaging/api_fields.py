#!/usr/bin/env python3
"""python3 packaging/api_fields.py SOURCES RELEASE: renews model/api/schema/fields.txt.

SOURCES holds the Go modules api and apimachinery of that RELEASE of Kubernetes, such as 1.37: staging/src/k8s.io of a
checkout, or /usr/share/gocode/src/k8s.io with Debian's golang-k8s-api-dev. A field that the file lacks is marked with
RELEASE, and listed on standard output.
"""
import re
import sys
import textwrap
from dataclasses import dataclass
from pathlib import Path

TARGET = Path(__file__).resolve().parent.parent / "model/api/schema/fields.txt"
HEAD = """\
# The fields of Kubernetes' objects, with their numbers in protobuf and their merge keys. types.h explains the notation.
# packaging/api_fields.py writes this file from the struct tags of k8s.io/api and k8s.io/apimachinery {}.
"""
META = "apimachinery/pkg/apis/meta/v1"
# Of two structs with one name, a kind keeps the plain name, or else that of the earlier package.
PACKAGES = [META] + [f"api/{package}" for package in """
    core/v1 apps/v1 batch/v1 autoscaling/v2 autoscaling/v1 policy/v1 coordination/v1 networking/v1 discovery/v1 rbac/v1
    authentication/v1 authorization/v1 certificates/v1 admissionregistration/v1 flowcontrol/v1 scheduling/v1 node/v1
    storage/v1 resource/v1 events/v1""".split()]
# The API takes these although Go's client has no interface of their own for them.
OTHER_KINDS = {"Binding", "DeleteOptions", "Scale", "TokenRequest"}
LEAVES = {"string": "string", "bool": "bool", "int32": "int32", "int64": "int64", "float64": "double",
          "[]byte": "bytes", "Quantity": "Quantity", "Time": "Time", "MicroTime": "MicroTime", "UID": "string:UID",
          "IntOrString": "IntOrString", "RawExtension": "any", "FieldsV1": "any"}

TypeId = tuple[str, str]  # package, name


@dataclass
class Member:
    name: str  # empty for an embedded struct
    number: int
    optional: bool
    shape: str
    leaf: str
    struct: TypeId | None
    merging: str


class Sources:
    def __init__(self, root: Path) -> None:
        self.bodies: dict[TypeId, str] = {}
        self.aliases: dict[TypeId, str] = {}
        self.imports: dict[str, dict[str, str]] = {}
        self.kinds: list[TypeId] = []
        for package in PACKAGES:
            text = "\n".join(file.read_text() for file in sorted((root / package).glob("types*.go")))
            self.imports[package] = dict(re.findall(r'^\t(\w+) "k8s\.io/(.*)"', text, re.M))
            for name, meaning in re.findall(r"^type (\w+) (?:= )?(\S+)$", text, re.M):
                self.aliases[package, name] = meaning
            end = 0
            for found in re.finditer(r"^type (\w+) struct ?\{(\}|.*?^\})", text, re.S | re.M):
                self.bodies[package, found[1]] = found[2]
                is_served = "// +genclient" in text[end:found.start()]
                if is_served or (found[1] in OTHER_KINDS and "TypeMeta" in found[2]):
                    self.kinds.append((package, found[1]))
                end = found.end()

    def resolve(self, package: str, spelled: str) -> tuple[str, str, TypeId | None]:
        """Gives the shape of a Go type, and its leaf or its struct."""
        qualifier, _, name = spelled.rpartition(".")
        if spelled in LEAVES or (qualifier.isalnum() and name in LEAVES):
            return "", LEAVES[name], None
        if wrapped := re.match(r"(\*|\[\]|map\[[\w.]+\])(.*)", spelled):
            shape, leaf, struct = self.resolve(package, wrapped[2])
            if shape == "[]":  # a type of its own that is a list of strings
                leaf = "strings:" + wrapped[2]
            return "map:" if shape == "map:" or wrapped[1][0] == "m" else wrapped[1], leaf, struct
        home = self.imports[package][qualifier] if qualifier else package
        if (home, name) in self.bodies:
            return "", "", (home, name)
        shape, leaf, struct = self.resolve(home, self.aliases[home, name])
        if not shape and not struct:
            leaf = leaf.split(":")[0] + ":" + ("v2." if home.endswith("v2") else "") + name
        return shape, leaf, struct

    def members(self, owner: TypeId) -> list[Member]:
        members = []
        for spelled, text in re.findall(r"^\t(?:\w+ +)?([^\s/]+) +`(.*)`", self.bodies[owner], re.M):
            tags = dict(re.findall(r'(\w+):"([^"]*)"', text))
            name, *options = tags["json"].split(",")
            number = int(tags["protobuf"].split(",")[1]) if "protobuf" in tags and owner[1] != "TypeMeta" else 0
            shape, leaf, struct = self.resolve(owner[0], spelled)
            if leaf == "any" and not shape:  # Go prints nothing for a RawExtension without content.
                shape = "*"
            strategy = tags.get("patchStrategy", "")
            merging = "@" + tags.get("patchMergeKey", ".") if "merge" in strategy and shape == "[]" else ""
            merging += "!" * ("retainKeys" in strategy) + "=" * ("replace" in strategy)
            members.append(Member(name, number, "omitempty" in options, shape, leaf, struct, merging))
        return members


def collect(sources: Sources) -> dict[TypeId, list[Member]]:
    """The structs that the kinds hold. Each stands after those that it embeds."""
    structs: dict[TypeId, list[Member]] = {}

    def visit(struct: TypeId | None) -> None:
        if struct is None or struct in structs:
            return
        members = sources.members(struct)
        for member in members:
            if not member.name:
                visit(member.struct)
        structs[struct] = members
        for member in members:
            visit(member.struct)

    for kind in sources.kinds:
        visit(kind)
    return structs


def name_all(structs: list[TypeId], kinds: list[TypeId]) -> dict[TypeId, str]:
    names: dict[TypeId, str] = {}
    for package, name in sorted(structs, key=lambda each: (each not in kinds, PACKAGES.index(each[0]))):
        plain = f"v2.{name}" if package.endswith("v2") and (package, name) not in kinds else name
        names[package, name] = f"{package.split('/')[1]}/{name}" if plain in names.values() else plain
    return names


def read_marks() -> dict[str, dict[str, str]]:
    """The release mark of each field that the file has, by struct."""
    marks = {}
    for line in TARGET.read_text().replace("\n    ", " ").splitlines():
        if not line.startswith("#"):
            name, _, fields = line.partition(":")
            marks[name] = dict(re.findall(r"(?:^|,) ([\w$-]+)[^,^]*(\^[\d.]+)?", fields))
    return marks


def main(root: str, release: str) -> None:
    sources = Sources(Path(root))
    structs = collect(sources)
    names = name_all(list(structs), sources.kinds)
    marks = read_marks()
    lines = []
    for struct, members in structs.items():
        known = marks.get(names[struct])
        if known is None and struct in sources.kinds:
            print(f"new kind: {names[struct]}")
        entries, last = [], 0
        for member in members:
            target = names[member.struct] if member.struct else member.leaf
            if not member.name:
                entries.append(f"+{target}" + (f"#{member.number}" if member.number else ""))
            else:
                # The fields of a new struct need no mark, because the field that holds it has one.
                mark = "" if known is None else known.get(member.name, "^" + release)
                if known is not None and member.name not in known:
                    print(f"new field: {names[struct]}.{member.name}")
                number = f"#{member.number}" if member.number != last + 1 else ""
                optional = "?" * member.optional
                entries.append(f"{member.name}{number}{optional}\0{member.shape}{target}{member.merging}{mark}")
            last = member.number
        lines += textwrap.wrap(f"{names[struct]}: {', '.join(entries)}", 120, subsequent_indent="    ",
                               break_long_words=False, break_on_hyphens=False)
    TARGET.write_text(HEAD.format(release) + "\n".join(lines).replace("\0", " ") + "\n")


if __name__ == "__main__":
    if len(sys.argv) != 3:
        sys.exit(__doc__)
    main(sys.argv[1], sys.argv[2])
