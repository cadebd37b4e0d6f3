# Chooses each program's JVM options from the files beside this one. Each use_ function sets flags anew.

# Adds the words of $1 to user_options, without quotes, and those of the files that they name. An argument file can name an options file, and
# that a flags file, whose words lack the prefix $3. $2 is the depth of these files.
read_user_options() {
  local rest=$1 option file prefix word="^[[:space:]]*(#[^"$'\n'"]*|([^[:space:]#\"']|\"[^\"]*\"|'[^']*')([^[:space:]\"']|\"[^\"]*\"|'[^']*')*|[\"'])"
  while [[ $rest =~ $word ]]; do
    rest=${rest:${#BASH_REMATCH[0]}}
    option=${BASH_REMATCH[1]//[\"\']/} file= prefix=
    case $option in
      '#'*) ;;
      @*) file=${option#@} ;;
      -XX:VMOptionsFile=*) file=${option#*=} ;;
      -XX:Flags=*) file=${option#*=} prefix=-XX: ;;
      *) user_options+=$'\n'$3$option ;;
    esac
    if [ -f "$file" ] && [ -r "$file" ] && (($2 < 3)); then read_user_options "$(< "$file")" $(($2 + 1)) "$prefix"; fi
  done
}

user_options=
for options in "${JAVA_TOOL_OPTIONS:-}" "${JDK_JAVA_OPTIONS:-}" "${ATTUNE_JAVA_OPTS:-}" "${_JAVA_OPTIONS:-}"; do read_user_options "$options" 0 ''; done

# The JVM refuses to start with two collectors, so one that the user has chosen takes precedence.
chosen_collector=
[[ ! $user_options =~ .*$'\n'(-XX:\+Use(Serial|G1|Z|Parallel|Shenandoah)GC) ]] || chosen_collector=${BASH_REMATCH[1]}

# Adds the options in the file named $1, except those that match the pattern $2.
add_options() {
  local line
  while read -r line; do
    [[ $line != -* || $line =~ ${2:-^$} ]] || flags+=("$line")
  done < "$home/lib/launcher/$1.options"
}

use_common_options() {
  flags=()
  add_options common
}

use_client_options() {
  use_common_options
  add_options client
  flags+=("${chosen_collector:--XX:+UseSerialGC}")
}

use_server_options() {
  use_common_options
  add_unless_set server
  add_heap_options "${ATTUNE_HEAP:-512m}"
  has_many_cores || add_options server-few-cores
}

# nproc does not show the CPU limit of a container.
has_many_cores() {
  local quota=max period=1
  [ ! -r /sys/fs/cgroup/cpu.max ] || read -r quota period < /sys/fs/cgroup/cpu.max
  [[ $quota == max || $quota -gt $((4 * period)) ]] && [ "$(nproc 2> /dev/null || getconf _NPROCESSORS_ONLN)" -gt 4 ]
}

# The serial collector makes the best use of a small heap. But its full collections stop a node for longer the more data it holds, and
# under a CPU limit they could outlast the election timeout. G1 collects concurrently.
add_heap_options() {
  local mebibytes collector=-XX:+UseG1GC size=("-Xmx$1")
  [[ $1 != *% ]] || size=("-XX:MaxRAMPercentage=${1%\%}" "-XX:MinRAMPercentage=${1%\%}")
  measure_heap "$1" "${size[@]}"
  ((mebibytes >= 256)) || collector=-XX:+UseSerialGC
  collector=${chosen_collector:-$collector}
  flags+=("$collector" "${size[@]}")
  if [[ $collector == *G1* ]]; then
    add_unless_set server-g1
  elif [[ $collector == *Serial* ]] && ((mebibytes < 256)); then
    add_options server-small-heap
  fi
}

# Adds the options in the file named $1, except what the user has set. The two free ratios must fit each other, so either replaces both.
add_unless_set() {
  local name own='^$'
  for name in MaxGCPauseMillis TenuringThreshold GCTimeRatio G1PeriodicGCInterval HeapFreeRatio; do [[ $user_options != *$name=* ]] || own+="|$name"; done
  add_options "$1" "$own"
}

# Sets mebibytes to the heap $1, which the other arguments give as JVM options.
# Only the JVM knows what a share of a container's memory amounts to.
measure_heap() {
  local pattern=' MaxHeapSize += ([0-9]+)'
  if [[ $1 =~ ^([1-9][0-9]*)[mM]$ ]]; then
    mebibytes=${BASH_REMATCH[1]}
  elif [[ $1 =~ ^([1-9][0-9]*)[gG]$ ]]; then
    mebibytes=$((BASH_REMATCH[1] * 1024))
  elif [[ $(unset JAVA_TOOL_OPTIONS JDK_JAVA_OPTIONS _JAVA_OPTIONS && "$java" -XX:+PrintFlagsFinal "${@:2}" -version 2>&1) =~ $pattern ]]; then
    mebibytes=$((BASH_REMATCH[1] >> 20))
  else
    mebibytes=512
  fi
}
