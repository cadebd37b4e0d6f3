config=$(find_config postgresql.conf)
version=$(cat "$ATTUNE_DIR/PG_VERSION" 2> /dev/null || echo "$ATTUNE_DIR" | sed -n 's|.*/postgresql/\([0-9.]*\)/.*|\1|p')
PATH=/usr/lib/postgresql/$version/bin:$(ls -dv /usr/lib/postgresql/*/bin 2> /dev/null | tail -n 1):$PATH

setting() {
  postgres -C "$1" -D "${config%/*}"
}

find_data() {
  setting data_directory
}

# Prints the path that a setting names. Fails if it is empty.
find_file() {
  path=$(setting "$1")
  case $path in '') return 1 ;; /*) echo "$path" ;; *) echo "$(find_data)/$path" ;; esac
}

as_owner() {
  if [ "$(id -u)" = 0 ]; then set -- runuser -u "$(stat -Lc %U "$(find_data)")" -- "$@"; fi
  (cd / && "$@")
}

find_main() {
  read_pid "$(find_data 2> /dev/null)/postmaster.pid" postgres || find_process postgres '' -D
}

# Runs a query as the owner of the server, through the socket that the server has now.
query() {
  state=$(find_data)/postmaster.pid
  as_owner psql -XAtw -h "$(sed -n 5p "$state")" -p "$(sed -n 4p "$state")" -d postgres -c "$1"
}

has_reloaded() {
  [ "$(query 'select pg_conf_load_time()' 2> /dev/null)" != "$before" ]
}

# With unusable TLS settings, a reload only logs an error, and the next start fails.
check_tls() {
  [ "$(setting ssl)" = on ] || return 0
  cert=$(find_file ssl_cert_file) && key=$(find_file ssl_key_file) || fail "ssl needs ssl_cert_file and ssl_key_file"
  for name in ssl_cert_file ssl_key_file ssl_ca_file ssl_crl_file ssl_dh_params_file; do
    file=$(find_file $name) || continue
    [ -s "$file" ] || fail "$name: $file is missing or empty"
  done
  command -v openssl > /dev/null || return 0
  openssl ciphers "$(setting ssl_ciphers)" 2> /dev/null | tr : '\n' | grep -qv '^TLS_' || fail "ssl_ciphers: no such cipher"
  public=$(openssl x509 -in "$cert" -noout -pubkey 2> /dev/null) || fail "ssl_cert_file: $cert is not a certificate"
  [ -n "$(setting ssl_passphrase_command)" ] ||
    [ "$(openssl pkey -in "$key" -passin pass: -pubout 2> /dev/null)" = "$public" ] ||
    fail "ssl_key_file: $key is not the key of $cert"
}

# Needs the files in place, because other users cannot open the agent's preview.
check_tls_access() {
  [ "$(setting ssl)" = on ] || return 0
  for name in ssl_cert_file ssl_key_file ssl_ca_file ssl_crl_file ssl_dh_params_file; do
    file=$(find_file $name) || continue
    as_owner test -r "$file" || fail "$name: postgresql cannot read $file"
  done
  key=$(find_file ssl_key_file)
  case $(stat -Lc %u:%a "$key") in
    *00 | 0:?40) ;;
    *) fail "ssl_key_file: other users have access to $key (expected: mode 0600; see --file-mode)" ;;
  esac
}

check() {
  data=$(find_data) || exit
  [ -e "$data/PG_VERSION" ] || fail "data_directory: $data is not a data directory"
  check_tls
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
  check_tls_access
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

list_files() {
  query "select sourcefile from pg_file_settings union select setting from pg_settings where name like '%\_file'" || exit
  # A file without settings has no row.
  sed -n "s/^ *include_dir[ =]*'\([^']*\)'.*/\1\/*.conf/p; s/^ *include[a-z_]*[ =]*'\([^']*\)'.*/\1/p" "$config" | expand_paths
  query "select distinct on (a.seqno) a.sourceline, a.name, a.sourcefile,
      case when b.sourcefile like '%/postgresql.auto.conf' then 'ALTER SYSTEM' else b.sourcefile end
    from pg_file_settings a join pg_file_settings b
      on lower(b.name) = lower(a.name) and b.seqno > a.seqno and b.sourcefile <> a.sourcefile and b.setting <> a.setting
    where b.seqno = (select max(seqno) from pg_file_settings where lower(name) = lower(a.name)) order by a.seqno" |
    while IFS='|' read -r line name file winner; do
      # It is normal to override the defaults in postgresql.conf, so only a changed line counts.
      previous=$(realpath --relative-to "$ATTUNE_DIR" "$file" | tr / '~').bak
      grep -qsxF -e "$(sed -n "${line}p" "$file")" "$ATTUNE_DIR"/.attune/*/previous/"$previous" ||
        printf '%s\t%s\n' "$file" "$winner overrides $name"
    done
}
