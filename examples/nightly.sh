#!/bin/sh
# Watches the audit log of an AWS CloudHSM cluster. Run it every night: see docs/nightly.md.
#
#   nightly.sh [--first] GROUP FOLDER [CONNECTION OPTION…]
#
# FOLDER keeps what one night hands to the next. Standard error is used only if the night fails.
# Exit code 0: nothing new. 1: a new incident, or the log has changed. 2: a step could not be done.
#
#   CLOUDHSM_RULES     a rules file (default: none)
#   CLOUDHSM_FAIL_ON   the lowest level that fails a night (default: medium)
#   CLOUDHSM_CACHE     the folder for fetched events (default: FOLDER/cache)

set -eu
umask 077

day=86400
result=0

fail() {
  echo "$2" >&2
  [ "$result" -gt "$1" ] || result=$1
}

give_up() {
  echo "$1" >&2
  exit 2
}

# Runs cloudhsm-logs with its output in a file of tonight's folder, and sets $status and $code.
step() {
  output=$tonight/$1
  shift
  status=0
  cloudhsm-logs "$@" >"$output" 2>"$output.notes" || status=$?
  # Only 1 with an answer means that something was found. Node.js also exits with 1 if it crashes.
  if [ "$status" -le 1 ] && [ -s "$output" ]; then code=$status; else code=2; fi
}

# Copies a file so that no reader sees half of it.
keep() {
  cp "$1" "$folder/.new" && mv "$folder/.new" "$folder/$2"
}

remember() {
  echo "$now" >"$folder/.new" && mv "$folder/.new" "$folder/$1"
}

# Prints a time that was remembered, or 0.
recall() {
  grep -sx '[1-9][0-9]*' "$folder/$1" || echo 0
}

# Compares the last week, counted from the last night that passed, and everything every four weeks.
# Sets $since, which is empty for everything.
verify() {
  if [ $((now - $(recall verified-all))) -lt $((28 * day)) ] && [ "$(recall verified)" -gt 0 ]; then
    since=$(($(recall verified) - 7 * day))
    step verify.txt verify "$group" --against "$checkpoint" --since "$since" "$@"
  fi
  # A week without events has nothing to compare.
  if [ -z "$since" ] || [ "$code" -eq 2 ]; then
    since=
    step verify.txt verify "$group" --against "$checkpoint" "$@"
  fi
  if [ "$code" -eq 0 ]; then
    cat "$output.notes" "$output"
    remember verified
    [ -n "$since" ] || remember verified-all
    return
  fi
  cat "$output.notes" "$output" >&2
  # Until the log is as it was, every night compares all of it, and fails.
  rm -f "$folder/verified-all"
  if [ "$code" -eq 1 ]; then
    fail 1 "The log of $group has changed since the last checkpoint."
  else
    fail 2 "The log of $group could not be verified."
  fi
}

# The whole log decides the night, so that neither a missed night nor a late event hides an incident.
audit() {
  set -- audit "$group" --cache "${CLOUDHSM_CACHE:-$folder/cache}" "$@"
  [ -z "${CLOUDHSM_RULES:-}" ] || set -- "$@" --rules "$CLOUDHSM_RULES"
  [ ! -e "$baseline" ] || set -- "$@" --baseline "$baseline"
  step findings.sarif "$@" --format sarif --fail-on "${CLOUDHSM_FAIL_ON:-medium}"
  found=$code
  if [ "$found" -eq 1 ]; then
    # These say what could not be tested, which exit code 1 alone would hide.
    cat "$output.notes" >&2
    step incidents.txt "$@"
    cat "$output" >&2
  fi
  if [ "$code" -eq 2 ]; then
    cat "$output.notes" >&2
    fail 2 "The log of $group could not be audited."
    return
  fi
  [ "$found" -eq 0 ] || fail 1 "The log of $group has a new incident."
  is_audited=yes
  last=$(recall reported)
  [ "$last" -gt 0 ] || last=$((now - day))
  step report.html "$@" --format html --since "$last"
  if [ "$code" -eq 0 ]; then
    cat "$output.notes"
    echo "The report on the time since the last night: $output"
    remember reported
  elif [ "$status" -eq 1 ]; then
    # A cluster may be idle for a day. The next report then covers this time too.
    cat "$output.notes"
  else
    cat "$output.notes" >&2
    fail 2 "The report on $group could not be written."
  fi
}

# The previous hashes are carried forward, so a rewritten log never becomes the reference.
write_checkpoint() {
  [ ! -e "$checkpoint" ] || set -- "$@" --previous "$checkpoint"
  [ -z "$since" ] || set -- "$@" --since "$since"
  step checkpoint.json checkpoint "$group" "$@"
  [ "$code" -eq 0 ] || cat "$output.notes" >&2
  if [ "$code" -eq 2 ]; then
    rm "$output"
    fail 2 "No checkpoint of $group was written."
    return
  fi
  [ "$code" -eq 0 ] || fail 1 "The checkpoint of $group was written, but the log or its retention has faults."
  keep "$output" checkpoint.json
  echo "The new checkpoint: $output"
}

is_first=no
if [ "${1:-}" = --first ]; then
  is_first=yes
  shift
fi
[ $# -ge 2 ] || give_up "Usage: nightly.sh [--first] GROUP FOLDER [CONNECTION OPTION…]"
group=$1
folder=$2
shift 2
# cloudhsm-logs would read a folder that is named after the cluster instead of the log group.
case $group in cluster-*) group=/aws/cloudhsm/$group ;; esac
checkpoint=$folder/checkpoint.json
baseline=$folder/findings.sarif

# Starting again by itself after losing the folder would accept whatever the log holds by then.
if [ "$is_first" = no ] && [ ! -e "$checkpoint" ]; then
  give_up "$checkpoint is missing. Restore it, or use --first to start from the log as it is now."
elif [ "$is_first" = yes ] && [ -e "$checkpoint" ]; then
  give_up "$checkpoint exists. Leave out --first, or move the file away to start again."
fi

# A failed command of the shell, as on a full disk, must not look like an incident.
trap 'exit 2' EXIT
now=$(date +%s)
mkdir -p "$folder/nights"
tonight=$(mktemp -d "$folder/nights/$(date -u +%Y-%m-%dT%H%M%SZ)-XXXXXX")
since=
is_audited=no

[ "$is_first" = yes ] || verify "$@"
audit "$@"
write_checkpoint "$@"
find "$tonight" -type f -size 0 -exec rm {} +
# Last, so that a night that is cut short reports its incidents again.
[ "$is_audited" = no ] || keep "$tonight/findings.sarif" findings.sarif

trap - EXIT
exit "$result"
