# What `attune exec` needs beyond other commands.

# The JVM's option variables are meant for the program that `exec` starts, and reach it unchanged. Attune's own JVM takes only their
# system properties, such as a trust store: it must not load the program's agents or occupy its debugging and JMX ports.
reserve_java_options() {
  local name rest own word="^[[:space:]]*(([^[:space:]\"']|\"[^\"]*\"|'[^']*')+)"
  for name in JAVA_TOOL_OPTIONS JDK_JAVA_OPTIONS _JAVA_OPTIONS; do
    [ -n "${!name:-}" ] || continue
    rest=${!name} own=
    export "ATTUNE_PROGRAM_$name=$rest"
    while [[ $rest =~ $word ]]; do
      rest=${rest:${#BASH_REMATCH[0]}}
      case ${BASH_REMATCH[1]} in
        -Dcom.sun.management* | -Djava.util.logging.manager=*) ;;
        -D*) own+=${own:+ }${BASH_REMATCH[1]} ;;
      esac
    done
    if [ -n "$own" ]; then export "$name=$own"; else unset "$name"; fi
  done
}

# A JVM cannot handle SIGQUIT, with which nginx and others are stopped gracefully. This shell stays to receive the
# signals, and passes SIGQUIT on as SIGVTALRM.
run_forwarding_signals() {
  (trap - INT QUIT && exec "$java" "${flags[@]}" "-Dattune.launcher.pid=$$" -cp "$class_path" "$main" "$@") <&0 &
  jvm=$!
  for name in TERM INT HUP USR1 USR2 WINCH QUIT; do
    # shellcheck disable=SC2064 # the current name is meant
    trap "interrupted=1; kill -s ${name/QUIT/VTALRM} $jvm 2> /dev/null || true" "$name"
  done
  # Outside Linux, the JVM keeps SIGUSR2 for itself and can crash if another process sends it.
  [ -n "${_JAVA_SR_SIGNUM:-}" ] || trap 'interrupted=1; echo "attune: SIGUSR2 is forwarded only on Linux" >&2' USR2
  # Bash 3.2, which macOS ships, cannot stop a background process from ignoring SIGINT.
  interrupt_status=
  ((BASH_VERSINFO[0] > 3)) || trap 'interrupted=1 interrupt_status=130; kill "$jvm" 2> /dev/null || true' INT
  interrupted=1
  while [ -n "$interrupted" ]; do
    interrupted=
    status=0
    wait "$jvm" || status=$?
  done
  exit "${interrupt_status:-$status}"
}
