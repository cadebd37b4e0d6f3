config=$(find_config postgresql.conf)
version=$(cat "$ATTUNE_DIR/PG_VERSION" 2> /dev/null || echo "$ATTUNE_DIR" | sed -n 's|.*/postgresql/\([0-9.]*\)/.*|\1|p')
PATH=/usr/lib/postgresql/$version/bin:$(ls -dv /usr/lib/postgresql/*/bin 2> /dev/null | tail -n 1):$PATH

find_data() {
  postgres -C data_directory -D "${config%/*}"
}

find_main() {
  read_pid "$(find_data 2> /dev/null)/postmaster.pid" postgres || find_process postgres '' -D
}

# Runs a query as the owner of the server, through the socket that the server has now.
query() {
  state=$(find_data)/postmaster.pid
  set -- psql -XAtw -h "$(sed -n 5p "$state")" -p "$(sed -n 4p "$state")" -d postgres -c "$1"
  if [ "$(id -u)" = 0 ]; then set -- runuser -u "$(stat -c %U "$state")" -- "$@"; fi
  (cd / && "$@")
}

has_reloaded() {
  [ "$(query 'select pg_conf_load_time()' 2> /dev/null)" != "$before" ]
}

check() {
  data=$(find_data) || exit
  [ -e "$data/PG_VERSION" ] || fail "data_directory: $data is not a data directory"
}

running() {
  find_main > /dev/null
}

reload() {
  main=$(find_main) || fail "postgresql is not running"
  # Only a running server can check pg_hba.conf. If nobody can log in, the new files may be the repair.
  before=$(query 'select pg_conf_load_time()' 2> /dev/null) || before=
  if [ -n "$before" ]; then
    errors=$(query "select 'pg_hba.conf line ' || line_number || ': ' || error from pg_hba_file_rules where error is not null")
    [ -z "$errors" ] || fail "$errors"
  fi
  kill -HUP "$main" || exit
  [ -z "$before" ] || await has_reloaded || fail "postgresql kept its old configuration; see its log"
}

healthy() {
  query 'select 1' > /dev/null
}

complete() {
  names=$(query "select string_agg(name, ', ') from (select name from pg_settings where pending_restart
    union select name from pg_file_settings where error is not null) as waiting") || exit
  [ -z "$names" ] || fail "postgresql reads these only at startup: $names"
}
