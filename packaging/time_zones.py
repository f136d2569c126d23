#!/usr/bin/env python3
"""python3 packaging/time_zones.py [ZONEINFO]: renews model/api/time_zones/zones.txt.

ZONEINFO is a compiled copy of the IANA database with its tzdata.zi, /usr/share/zoneinfo unless given. It must hold
the old names too (on Debian 13, install tzdata-legacy). A new table can change runs, so raise modelNumber() with it.
"""
import calendar
import re
import struct
import sys
import time
from pathlib import Path

Switch = tuple[int, ...]  # month, week, weekday, time, offset
Change = tuple[int, int]  # moment, offset

FIRST = calendar.timegm((2000, 1, 1, 0, 0, 0))
HEAD = """\
# The IANA time zone database, version {}, from the year 2000 on. It is in the public domain.
# packaging/time_zones.py writes this file. All numbers are seconds, except months, weeks and weekdays.
#   NAME = OTHER                                      a zone whose clock is that of an earlier line
#   NAME OFFSET [MOMENT OFFSET]... [; SWITCH SWITCH]  its offset east of UTC, and each change with its Unix time
# After the last change, each SWITCH happens once a year: MONTH WEEK WEEKDAY TIME OFFSET. Week 5 is the last one,
# weekday 0 is Sunday, and TIME is what the clock shows before it is set to the new OFFSET.
"""


def seconds(text: str) -> int:
    parts = [int(part) for part in text.lstrip("+-").split(":")] + [0, 0]
    return (-1 if text[0] == "-" else 1) * (parts[0] * 3600 + parts[1] * 60 + parts[2])


def read_switches(posix: str) -> list[Switch]:
    """Returns the two yearly switches of a POSIX TZ string, or none."""
    name, clock = r"(?:<[^>]+>|[A-Za-z]+)", r"([-+]?[\d:]+)"
    if re.fullmatch(name + clock, posix):
        return []
    day = rf",M(\d+)\.(\d)\.(\d)(?:/{clock})?"
    match = re.fullmatch(f"{name}{clock}{name}{clock}?{day}{day}", posix)
    if not match:
        sys.exit(f"error: the table cannot hold the rule {posix}")
    found = match.groups()
    standard = -seconds(found[0])
    summer = -seconds(found[1]) if found[1] else standard + 3600
    return [(*map(int, found[at : at + 3]), seconds(found[at + 3] or "2"), offset)
            for at, offset in ((2, summer), (6, standard))]


def change_before(switches: list[Switch], moment: int) -> Change:
    """Returns the last (moment, offset) that the switches make before the moment."""
    changes = []
    for year in range(time.gmtime(moment).tm_year - 1, time.gmtime(moment).tm_year + 1):
        for (month, week, weekday, clock, offset), other in zip(switches, reversed(switches)):
            days = [row[weekday] for row in calendar.Calendar(6).monthdayscalendar(year, month) if row[weekday]]
            midnight = calendar.timegm((year, month, days[min(week, len(days)) - 1], 0, 0, 0))
            changes.append((midnight + clock - other[4], offset))
    return max(change for change in changes if change[0] < moment)


def read_zone(path: Path) -> str:
    """Returns a line of the table for a TZif file (RFC 8536)."""
    data = path.read_bytes()
    utc, standard, leaps, count, types, letters = struct.unpack_from(">6l", data, 20)
    at = 44 + count * 5 + types * 6 + letters + leaps * 8 + standard + utc  # skips the part with 32-bit times
    count, types = struct.unpack_from(">2l", data, at + 32)
    moments = struct.unpack_from(f">{count}q", data, at + 44)
    kinds = data[at + 44 + count * 8 :][:count]
    offsets = [struct.unpack_from(">l", data, at + 44 + count * 9 + 6 * i)[0] for i in range(types)]
    switches = read_switches(data.split(b"\n")[-2].decode())

    changes = [(FIRST, offsets[0])]
    for moment, kind in zip(moments, kinds):
        if moment <= FIRST:
            changes[0] = (FIRST, offsets[kind])
        elif offsets[kind] != changes[-1][1]:
            changes.append((moment, offsets[kind]))
    # A change that the switches would make anyway needs no place in the table.
    while (switches and len(changes) > 2 and change_before(switches, changes[-1][0] + 1) == changes[-1]
           and change_before(switches, changes[-1][0]) == changes[-2]):
        changes.pop()
    words: list[int | str] = [number for change in changes for number in change][1:]
    if switches:
        words += [";", *switches[0], *switches[1]]
    return " ".join(map(str, words))


def main() -> None:
    folder = Path(sys.argv[1] if len(sys.argv) > 1 else "/usr/share/zoneinfo")
    source = [line.split() for line in (folder / "tzdata.zi").read_text().splitlines()]
    names = [words[1] for words in source if words[0] == "Z"] + [words[2] for words in source if words[0] == "L"]
    first_with: dict[str, str] = {}
    lines = []
    for name in sorted(names):
        zone = read_zone(folder / name)
        other = first_with.setdefault(zone, name)
        lines.append(f"{name} {zone}\n" if other == name else f"{name} = {other}\n")
    table = Path(__file__).resolve().parent.parent / "model/api/time_zones/zones.txt"
    table.write_text(HEAD.format(source[0][2]) + "".join(lines))


main()
