config=$(ATTUNE_STAGED_DIR= && find_config haproxy.cfg)

find_main() {
  find_process haproxy /etc/haproxy/haproxy.cfg -f
}

# Exports the variables of a process, except those that would change which code runs or how HAProxy starts.
import_variables() {
  eval "$(grep -zE '^[A-Za-z_][A-Za-z0-9_]*=' "/proc/$1/environ" 2> /dev/null |
    grep -zvE '^(LD_|ATTUNE_|LISTEN_(FD|PID)|HAPROXY_(MWORKER|PROCESSES|STARTUPLOGS|LOAD_|MASTER_)|(PATH|IFS|NOTIFY_SOCKET)=)' |
    sed -z "s/'/'\\\\''/g; s/^/export '/; s/\$/'/" | tr '\0' '\n')"
}

# Any user can start a process with this name, and must not choose what the agent runs.
is_trusted() {
  case $(ps -o ruser:32= -p "$1") in root | "$(id -un)") ;; *) false ;; esac
}

# Checks with the files and variables of the running process, or else with those that Debian would start it with.
check() {
  if main=$(find_main) && is_trusted "$main"; then
    base=$(readlink "/proc/$main/cwd")
    words=$(arguments "$main")
    import_variables "$main"
  else
    base=/ CONFIG=$config EXTRAOPTS=
    set -a
    [ ! -r "${config%/*/*}/default/haproxy" ] || . "${config%/*/*}/default/haproxy"
    set +a
    words="-f $CONFIG $EXTRAOPTS"
    case "$words " in *" $config "* | *" ${config%/*} "* | *" ${config%/*}/ "*) ;; *) words="-f $config" ;; esac
  fi
  set -f --
  option=
  for word in $words; do
    case $option in
      -L) set -- "$@" -L "$word" ;;
      -f | --)
        case $word in /*) ;; *) word=${base%/}/$word ;; esac
        case $word/ in "$ATTUNE_DIR"/*) word=$ATTUNE_STAGED_DIR${word#"$ATTUNE_DIR"} ;; esac
        set -- "$@" -f "$word"
        ;;
    esac
    [ "$option" = -- ] || option=$word
  done
  [ $# != 0 ] || set -- -f "$(find_config haproxy.cfg)"
  haproxy -c -q "$@" || haproxy -c "$@"
}

running() {
  find_main > /dev/null
}

# The master drops SIGUSR2 until it has finished a reload.
takes_signal() {
  set -- $(awk '/^Sig(Blk|Cgt)/ { print substr($2, 13) }' "/proc/$1/status")
  [ $((0x${1:-0} & 0x800)) = 0 ] && [ $((0x${2:-0} & 0x800)) != 0 ]
}

reload() {
  main=$(find_main) || fail "haproxy is not running"
  workers=$(pgrep -P "$main")
  if [ -n "$workers" ]; then
    await takes_signal "$main" && kill -USR2 "$main" || fail "haproxy takes no signal"
    await has_new_child "$main" "$workers" && await takes_signal "$main" ||
      fail "haproxy kept its old configuration; see its log"
  elif arguments "$main" | grep -qx -e -db -e '-W.*'; then
    fail "haproxy has no workers; start it with -W or as a daemon"
  else
    # Debian's init script starts a daemon without a master. A new process takes over from it.
    cd "/proc/$main/cwd" 2> /dev/null
    ! is_trusted "$main" || import_variables "$main"
    set -f
    haproxy -D $(arguments "$main" | sed '1d; /^-D$/d; /^-s[ft]$/,$d') -sf "$main"
  fi
}

# The options -f and crt also take a folder, and a map is named in parentheses.
list_files() {
  arguments "$(find_main)" | sed -n '/^-f$/{n;p;s|$|/*.cfg|p;}' | { echo "$config" && expand_paths; } |
    while read -r file; do
      echo "$file"
      tr '()' '  ' < "$file" | split_words | sed 'p; s|$|/*|' | expand_paths
    done
}
