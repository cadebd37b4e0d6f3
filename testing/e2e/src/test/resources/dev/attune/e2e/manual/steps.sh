# What the script of a page begins with. The output of step N is in N.log.
set -mo pipefail
trap 'for job in $(jobs -p); do kill -KILL -- "-$job"; done 2> /dev/null' EXIT
processes=() signs=() steps=()

# fail N STEP
fail() {
  printf 'exit %s: %s\n' "$?" "$2"
  cat "$1.log"
  exit 1
}

# start N PROCESS SIGN STEP: notes what goes on until it is ended, and what it says once it is at work.
start() {
  processes[$1]=$2 signs[$1]=$3 steps[$1]=$4
}

alive() {
  kill -0 "${processes[$1]}" 2> /dev/null || fail "$1" "${steps[$1]}"
}

# Waits until all that was started is at work.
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
