config=$(find_config nginx.conf)

find_master() {
  read_pid "$(sed -n 's/^[[:space:]]*pid[[:space:]]*"*\([^";]*\)"*;.*/\1/p' "$config" 2> /dev/null)" nginx ||
    find_process nginx /etc/nginx/nginx.conf -c
}

# The master reads the configuration as root, but the workers open some files themselves. Prints each managed one
# that they may not read, a tab, the file that names it, a tab, and an explanation.
list_locked() (
  [ "$(id -u)" = 0 ] || exit 0
  dump=$(nginx -T -q -c "$config" 2> /dev/null)
  set -- $(printf '%s\n' "$dump" | sed 's/#.*//' | tr ';' '\n' | tr -d "\"'\r" | awk '$1 == "user" { print $2, $3; exit }')
  [ $# != 0 ] || set -- $(ps -o user:32= --ppid "$(find_master)" 2> /dev/null | head -n 1)
  user=${1:-nobody}
  group=${2:-$(id -gn "$user")}
  [ "$user" != root ] || exit 0
  printf '%s\n' "$dump" | awk -v quotes="[\"']" '
    sub(/^# configuration file /, "") { sub(/:$/, ""); source = $0; next }
    { sub(/#.*/, ""); gsub(quotes, ""); gsub(/[;{}\r]/, " ")
      for (i = 1; i <= NF; i++) { if (last ~ /^(auth_basic_user_file|alias)$/) print $i, source; last = $i } }' |
    while read -r word source; do
      printf '%s\n' "$word" | sed 's/\$[[:alnum:]_]*/*/g' | expand_paths | while read -r path; do
        name=${path#"${ATTUNE_STAGED_DIR:-$ATTUNE_DIR}"/}
        [ "$name" != "$path" ] || continue
        # Reading standard input by name tests the file itself, and not the folders of a preview.
        setpriv --reuid "$user" --regid "$group" --init-groups test ! -r /dev/stdin < "$path" || continue
        printf '%s\t%s\t%s\n' "$path" "$source" \
          "the workers of nginx may not read $name. Start the agent with --file-owner '$name=:$group'"
      done
    done
)

check() {
  nginx -t -q -c "$config" || exit
  list_locked | while IFS=$(printf '\t') read -r path source problem; do
    case " $ATTUNE_CHANGED_FILES " in *" ${path#"$ATTUNE_STAGED_DIR"/} "*) fail "$problem" ;; esac
  done
}

running() {
  find_master > /dev/null
}

# Until then, an old worker accepts connections, and could pass the health test. It may take hours to close the open ones.
have_retired() {
  ! ps -o args= -p "$(echo $1)" 2> /dev/null | grep -q 'worker process *$'
}

# "nginx -s reload" succeeds even if nginx keeps its old configuration, for example because a port is in use.
reload() {
  master=$(find_master) || fail "nginx is not running"
  workers=$(pgrep -P "$master")
  kill -HUP "$master" || exit
  await has_new_child "$master" "$workers" || fail "nginx kept its old configuration; see its error log"
  await have_retired "$workers" || true
}

healthy() {
  master=$(find_master) && pgrep -P "$master" > /dev/null || fail "nginx has no workers"
}

# The dump has a header for each included file. Directives name the others, such as certificates.
list_files() {
  dump=$(nginx -T -q -c "$config") || exit
  printf '%s\n' "$dump" | sed -n 's/^# configuration file \(.*\):$/\1/p'
  printf '%s\n' "$dump" | split_words | expand_paths
  list_locked | awk -F '\t' '{ print $1 FS $3; print $2 FS $3 }'
}
