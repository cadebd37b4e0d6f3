config=$(find_config nginx.conf)

find_master() {
  read_pid "$(sed -n 's/^[[:space:]]*pid[[:space:]]*"*\([^";]*\)"*;.*/\1/p' "$config" 2> /dev/null)" nginx ||
    find_process nginx /etc/nginx/nginx.conf -c
}

check() {
  nginx -t -q -c "$config"
}

running() {
  find_master > /dev/null
}

# "nginx -s reload" succeeds even if nginx keeps its old configuration, for example because a port is in use.
reload() {
  master=$(find_master) || fail "nginx is not running"
  workers=$(pgrep -P "$master")
  kill -HUP "$master" || exit
  await has_new_child "$master" "$workers" || fail "nginx kept its old configuration; see its error log"
}

healthy() {
  master=$(find_master) && pgrep -P "$master" > /dev/null || fail "nginx has no workers"
}

# The dump has a header for each included file. Directives name the others, such as certificates.
list_files() {
  dump=$(nginx -T -q -c "$config") || exit
  printf '%s\n' "$dump" | sed -n 's/^# configuration file \(.*\):$/\1/p'
  printf '%s\n' "$dump" | split_words | expand_paths
}
