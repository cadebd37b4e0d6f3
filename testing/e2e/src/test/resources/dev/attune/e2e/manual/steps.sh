# The start of a page's script. The output of step N is in N.log.
set -mo pipefail
trap 'for job in $(jobs -p); do kill -KILL -- "-$job"; done 2> /dev/null' EXIT
processes=() signs=() steps=()

# fail N MESSAGE
fail() {
  echo "$2"
  cat "$1.log"
  exit 1
}

# expect CODE N STEP: checks the exit code of the previous command.
expect() {
  local code=$?
  [ "$code" = "$1" ] || fail "$2" "exit code $code instead of $1: $3"
}

# start N PROCESS SIGN STEP: registers a long-running command, and the output that shows that it is ready.
start() {
  processes[$1]=$2 signs[$1]=$3 steps[$1]=$4
}

alive() {
  kill -0 "${processes[$1]}" 2> /dev/null || fail "$1" "exited: ${steps[$1]}"
}

# Waits until all long-running commands are ready.
settled() {
  for each in "${!signs[@]}"; do
    until grep -q -- "${signs[$each]}" "$each.log" || [ -z "${signs[$each]}" ]; do
      alive "$each"
      sleep 0.3
    done
    unset "signs[$each]"
  done
}

finish() {
  settled
  for each in "${!processes[@]}"; do alive "$each"; done
}
