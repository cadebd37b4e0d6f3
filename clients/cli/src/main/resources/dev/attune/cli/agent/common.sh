# The start of every preset. A preset defines check, running, reload, healthy, complete and list_files; see ProgramPreset.
PATH=$PATH:/usr/sbin:/sbin
deadline=$(($(date +%s) + timeout - 2))

fail() {
  echo "$*" >&2
  exit 1
}

# Repeats a command until it succeeds. Fails shortly before the agent's timeout.
await() {
  until "$@"; do
    [ "$(date +%s)" -lt "$deadline" ] || return 1
    sleep 0.2
  done
}

# Prints the path of the program's main file, which is in the managed folder or above it.
find_config() {
  folder=${ATTUNE_STAGED_DIR:-$ATTUNE_DIR}
  [ -e "$folder/$1" ] || folder=$ATTUNE_DIR
  while [ -n "$folder" ] && [ ! -e "$folder/$1" ]; do folder=${folder%/*}; done
  echo "${folder:-$ATTUNE_DIR}/$1"
}

arguments() {
  tr '\0' '\n' 2> /dev/null < "/proc/$1/cmdline" | tr ' ' '\n'
}

# Succeeds if the arguments of a process name $config or its folder.
names_config() {
  arguments "$1" | sed 's/^[^/]*=//' | {
    while read -r word; do
      case $word in /*) path=$word ;; '' | -* | .) continue ;; *) path=$(readlink "/proc/$1/cwd")/$word ;; esac
      if [ "$path" -ef "$config" ] || [ "$path" -ef "${config%/*}" ]; then exit 0; fi
    done
    exit 1
  }
}

# Prints the id of the newest main process that uses $config. Processes of other containers do not count.
# Usage: find_process NAME DEFAULT_CONFIG CONFIG_OPTION
find_process() {
  depth=$(awk '/^NSpid/ { print NF }' /proc/$$/status)
  ps -C "$1" -o pid=,ppid=,stat= --sort=-start_time | while read -r id parent state; do
    case $state in Z*) continue ;; esac
    [ "$(cat "/proc/$parent/comm" 2> /dev/null)" != "$1" ] || continue
    [ "$(awk '/^NSpid/ { print NF }' "/proc/$id/status" 2> /dev/null)" = "$depth" ] || continue
    if names_config "$id" || { [ "$config" = "$2" ] && ! arguments "$id" | grep -q -e "^$3"; }; then echo "$id"; fi
  done | head -n 1 | grep .
}

# Prints the process id in the first line of a file, if that process has this name and is running.
# Usage: read_pid FILE NAME
read_pid() {
  id=$(head -n 1 "$1" 2> /dev/null) && ps -o stat=,comm= -p "$id" 2> /dev/null | grep -q "^[^Z].* $2\$" && echo "$id"
}

# Succeeds if process $1 has a child that is not in the list $2.
has_new_child() {
  pgrep -P "$1" | grep -qvxF "${2:-none}"
}

# Splits a configuration into words, without its comments.
split_words() {
  sed 's/#.*//' | tr -s " \t\r\"';,[]{}=" '\n' | grep '[[:alnum:]]' | sort -u
}

# Prints the files that match the patterns on standard input, which may be relative to the folder of $config.
expand_paths() (
  cd "${config%/*}" || exit
  IFS=
  while read -r pattern; do
    for path in $pattern; do
      case $path in /*) ;; *) path=$PWD/$path ;; esac
      [ ! -f "$path" ] || printf '%s\n' "$path"
    done
  done
)

inspect() {
  { echo "$config" && list_files; } > "$ATTUNE_REPORT"
}

healthy() {
  running
}

complete() {
  true
}

command -v pgrep > /dev/null || fail "the presets need ps and pgrep, from the package procps"
