# Chooses each program's JVM options from the files beside this one. Each use_ function sets flags anew.

# The JVM refuses to start with two collectors, so one that the user has chosen takes precedence.
chosen_collector=
options="${ATTUNE_JAVA_OPTS:-} ${JAVA_TOOL_OPTIONS:-} ${JDK_JAVA_OPTIONS:-} ${_JAVA_OPTIONS:-}"
[[ ! $options =~ -XX:\+Use(Serial|G1|Z|Parallel|Shenandoah)GC ]] || chosen_collector=${BASH_REMATCH[0]}

add_options() {
  local line
  while read -r line; do
    [[ $line != -* ]] || flags+=("$line")
  done < "$home/lib/launcher/$1.options"
}

use_common_options() {
  flags=()
  add_options common
  [ "$java_major" -lt 23 ] || flags+=(--sun-misc-unsafe-memory-access=allow)
  [ "$java_major" -lt 24 ] || flags+=(--enable-native-access=ALL-UNNAMED)
}

use_client_options() {
  use_common_options
  add_options client
  flags+=("${chosen_collector:--XX:+UseSerialGC}")
}

use_server_options() {
  use_common_options
  add_options server
  add_heap_options "${ATTUNE_HEAP:-512m}"
  [ "$(nproc 2> /dev/null || getconf _NPROCESSORS_ONLN)" -gt 4 ] || add_options server-few-cores
  # The counters for jstat would wake an idle node 20 times a second.
  [ "$java_major" -gt 21 ] || flags+=(-XX:PerfDataSamplingInterval=1000)
}

add_heap_options() {
  local collector=${chosen_collector:--XX:+UseSerialGC}
  case $1 in
    *%) flags+=("-XX:MaxRAMPercentage=${1%\%}" "-XX:MinRAMPercentage=${1%\%}") ;;
    *) flags+=("-Xmx$1") ;;
  esac
  flags+=("$collector")
  if [[ $collector == *Serial* && $1 =~ ^([1-9][0-9]*)[mM]$ ]] && ((BASH_REMATCH[1] <= 512)); then
    if ((BASH_REMATCH[1] >= 256)); then add_options server-default-heap; else add_options server-small-heap; fi
  fi
}
