config=$(find_config haproxy.cfg)

find_main() {
  find_process haproxy /etc/haproxy/haproxy.cfg -f
}

check() {
  haproxy -c -q -f "$config" || haproxy -c -f "$config"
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
