#!/bin/sh
# sh packaging/man_page.sh PROGRAM FILE: writes the manual page, which is maqueta.1.in with the program's own help.
set -eu
program=$1
template=$(dirname "$0")/maqueta.1.in

# help TITLE ARGUMENT...
help() {
    text=$(shift && "$program" "$@")
    printf '.SH %s\n.EX\n' "$1"
    printf '%s\n' "$text" | sed -e 's/\\/\\e/g' -e 's/-/\\-/g' -e "s/^[.']/\\\\\\&&/"
    echo .EE
}

{
    sed '/^@HELP@$/,$d' "$template"
    help SYNOPSIS --help
    for command in $("$program" --help | sed -n 's/^  *maqueta \([a-z][a-z]*\) .*/\1/p'); do
        help "MAQUETA $(echo "$command" | tr '[:lower:]' '[:upper:]')" "$command" --help
    done
    help SCRIPTS run --help-acts
    sed '1,/^@HELP@$/d' "$template"
} >"$2"
